/**
 * Address, TLS and login of the command line: from options, the environment, or a file with the
 * properties of Kafka's clients, which may be one of the {@link io.gofka.cli.login.Profiles}.
 * Mistakes are {@link java.lang.IllegalArgumentException}s whose messages contain no password.
 *
 * <h2>Which setting counts</h2>
 *
 * <p>A profile is a file below {@code XDG_CONFIG_HOME} or {@code ~/.config}, in the form of {@code
 * --command-config}, with {@code gofka.page} for the dashboard. Its login at an issuer is {@code
 * gofka.login.} followed by {@code issuer}, {@code client.id}, {@code scope}, {@code audience},
 * {@code ssl.truststore.location} and {@code ssl.truststore.password}. Its registry is {@code
 * schema.registry.url}, with {@code gofka.registry.login=true}, {@code basic.auth.user.info},
 * {@code bearer.auth.token} and {@code schema.registry.ssl.truststore.location}.
 *
 * <ul>
 *   <li>{@code --bootstrap}, {@code --page} and {@code --command-config} switch off the default
 *       profile and {@code GOFKA_PROFILE}. Their variables switch off the default profile, and are
 *       refused together with {@code GOFKA_PROFILE}.
 *   <li>Options for TLS and login take precedence over a profile. Their variables also take
 *       precedence, unless {@code --profile} is given.
 *   <li>Of {@code --command-config}, unsupported {@code ssl.*} and {@code sasl.*} properties are
 *       refused, and other unknown properties are ignored.
 *   <li>A running command picks up renewed certificates and tokens. It reads a password only once.
 * </ul>
 */
package io.gofka.cli.login;
