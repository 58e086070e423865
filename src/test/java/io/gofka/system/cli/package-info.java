/** The commands of {@code gofka}, as people run them. */
package io.gofka.system.cli;
