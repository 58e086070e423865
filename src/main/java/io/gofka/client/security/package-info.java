/**
 * Kafka's {@code ssl.*} and {@code sasl.*} settings, for the client and the command line: {@link
 * SslProperties} and {@link SaslProperties} read them. {@link Secrets} are the passwords and tokens
 * of files and of the user's code; {@code TokenEndpoint} gets tokens by OAuth's client credentials.
 * {@link KerberosProperties} reads the settings of GSSAPI.
 */
package io.gofka.client.security;
