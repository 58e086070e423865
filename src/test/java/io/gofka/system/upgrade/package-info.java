/** Data and nodes of earlier releases beside this release. */
package io.gofka.system.upgrade;
