/** {@code gofka streams}: shows and resets applications of Gofka Streams. */
package io.gofka.cli.streams;
