/**
 * Logins on a node: {@link io.gofka.node.login.LoginVerticle} evaluates SASL messages and passwords
 * with the mechanisms of {@code io.gofka.platform.security.sasl}, the users in the metadata and the
 * keys that it fetches from issuers. {@link io.gofka.node.login.FirstUserSetup} creates the users
 * of the configuration file.
 *
 * <h2>JAAS texts</h2>
 *
 * <p>For each listener, the first of these texts counts; for OAUTHBEARER, with {@code oauthbearer}
 * in the place of {@code plain}:
 *
 * <ul>
 *   <li>{@code listener.name.NAME.plain.sasl.jaas.config}
 *   <li>the section {@code name.KafkaServer}, or else {@code KafkaServer}, of the JAAS file
 *   <li>{@code listener.name.NAME.sasl.jaas.config}, or else {@code sasl.jaas.config}
 * </ul>
 *
 * <p>The options {@code ssl.truststore.*}, {@code ssl.keystore.*} and {@code ssl.key.password} of
 * {@code OAuthBearerLoginModule} set TLS to the issuer, and take precedence over {@code
 * login.oauth.truststore}.
 *
 * <p>Options for a broker's own login have no effect. Any other option that a node doesn't use
 * stops the start.
 *
 * <h2>Kerberos</h2>
 *
 * <p>While a node can't read its keytab, it closes the connections that log in by GSSAPI, so that
 * their clients try again. The options of {@code Krb5LoginModule} for prompts, passwords and
 * renewal are accepted without effect, as are {@code storeKey} and {@code isInitiator}. A listener
 * also ignores {@code debug}, {@code refreshKrb5Config} and the ticket cache. Unknown options are
 * refused. So is a user's name that is empty, or still has a slash or an at sign.
 *
 * <p>With {@code principal="*"}, a listener accepts tickets for every principal in its keytab whose
 * service is {@code sasl.kerberos.service.name}. As in Kafka, the user comes from the ticket alone,
 * whatever authorization id the client sends.
 */
package io.gofka.node.login;
