/**
 * The commands {@code profiles}, {@code login} and {@code logout}. Their files are those of {@link
 * io.gofka.cli.login.Profiles}.
 */
package io.gofka.cli.profile;
