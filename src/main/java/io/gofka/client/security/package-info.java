/**
 * Kafka's {@code ssl.*} and {@code sasl.*} settings, for the client and the command line: {@link
 * SslProperties} and {@link SaslProperties} read them. {@link Secrets} are the passwords and tokens
 * of files and of the user's code; {@code TokenEndpoint} gets tokens by OAuth's client credentials.
 * {@link KerberosProperties} reads the settings of GSSAPI.
 *
 * <h2>OAuth settings</h2>
 *
 * <ul>
 *   <li>{@code sasl.oauthbearer.client.credentials.client.id}, {@code ….client.secret} and {@code
 *       sasl.oauthbearer.scope} take the place of the options in {@code sasl.jaas.config}.
 *   <li>{@code sasl.oauthbearer.header.urlencode=true} encodes id and secret as RFC 6749 says. The
 *       default is {@code false}, as in Kafka.
 *   <li>{@code sasl.login.connect.timeout.ms} and {@code sasl.login.read.timeout.ms} are 5 and 10
 *       seconds; their sum limits a request for a token.
 *   <li>{@code sasl.login.retry.backoff.ms} and {@code sasl.login.retry.backoff.max.ms} are the
 *       pauses after failed requests, from 100 ms to 10 seconds.
 *   <li>All connections share one token. After {@code sasl.login.refresh.window.factor} (0.8) of
 *       its lifetime, the next login gets a new token.
 *   <li>{@code sasl.login.callback.handler.class}, {@code sasl.oauthbearer.jwt.retriever.class} and
 *       {@code ….validator.class} may name Kafka's classes for client credentials and files, or
 *       Strimzi's handler. No class is loaded.
 *   <li>The JAAS options {@code extension_NAME} are sent to the broker.
 *   <li>The JAAS options {@code ssl.truststore.*}, {@code ssl.keystore.*} and {@code
 *       ssl.key.password} set TLS to the endpoint, which doesn't use the properties of these names.
 *       The default is the JVM's CAs.
 *   <li>Strimzi's options are {@code oauth.} followed by {@code token.endpoint.uri}, {@code
 *       client.id}, {@code client.secret}, {@code scope}, {@code audience}, {@code access.token},
 *       {@code access.token.location}, {@code sasl.extension.NAME}, or a TLS option.
 * </ul>
 *
 * <p>For other grants, get the token yourself. While the source of a credential fails, the client
 * uses the last credential until that expires; then consumers wait, and other calls fail with
 * {@code Unavailable}.
 *
 * <h2>Kerberos</h2>
 *
 * <p>The client also makes the broker prove its principal. With a keytab, a renewal reads the file
 * again and gets a new ticket. With a ticket cache, it reads the cache again, and renews the ticket
 * in memory for as long as the KDC allows. While the KDC is away, the client still logs in at the
 * brokers for which it has a valid ticket.
 *
 * <p>A ticket is renewed after {@code sasl.kerberos.ticket.renew.window.factor} (0.8) of its life,
 * plus up to {@code sasl.kerberos.ticket.renew.jitter} (0.05). A failed renewal is repeated after
 * {@code sasl.kerberos.min.time.before.relogin} (60000 ms). {@code sasl.kerberos.service.name}
 * defaults to the JAAS option {@code serviceName}, or else {@code kafka}.
 */
package io.gofka.client.security;
