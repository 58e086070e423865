/** Share groups and their dead letters. */
package io.gofka.system.share;
