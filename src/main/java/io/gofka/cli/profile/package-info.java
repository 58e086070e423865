/** The command {@code profiles}. Its files are those of {@link io.gofka.cli.login.Profiles}. */
package io.gofka.cli.profile;
