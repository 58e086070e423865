/**
 * The command {@code completion}: prints a script for bash, zsh or fish, with the names of all
 * commands and options as {@link io.gofka.cli.completion.CompletionWords} finds them.
 */
package io.gofka.cli.completion;
