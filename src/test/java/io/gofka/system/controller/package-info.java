/** The controller quorum: how nodes find it, and what it survives. */
package io.gofka.system.controller;
