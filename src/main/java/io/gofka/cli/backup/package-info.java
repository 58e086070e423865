/** {@code gofka backup}. {@code Location} opens the folder or the bucket for each subcommand. */
package io.gofka.cli.backup;
