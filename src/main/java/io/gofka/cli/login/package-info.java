/**
 * Address, TLS and login of the command line: from options, the environment, or a file with the
 * properties of Kafka's clients, which may be one of the {@link io.gofka.cli.login.Profiles}.
 * Mistakes are {@link java.lang.IllegalArgumentException}s whose messages contain no password.
 */
package io.gofka.cli.login;
