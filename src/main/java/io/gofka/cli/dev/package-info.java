/** {@code gofka dev}: its options, and the commands on its standard input. */
package io.gofka.cli.dev;
