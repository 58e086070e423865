/**
 * Who a client is: the SASL mechanisms PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 and OAUTHBEARER, without
 * I/O or clock. GSSAPI reads a keytab, so it is in {@code node.login}.
 *
 * <p>Each message of a client leads to a {@link io.gofka.platform.security.sasl.LoginResult}. A
 * client can't tell an unknown user from a wrong password, neither by the answers nor by their
 * time.
 */
package io.gofka.platform.security.sasl;
