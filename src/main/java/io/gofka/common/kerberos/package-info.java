/**
 * What nodes and clients share of Kerberos: the options of a {@code Krb5LoginModule}, the meaning
 * of the JDK's errors, and the rules that turn a Kerberos principal into a user. Only a process
 * that uses GSSAPI loads these classes.
 *
 * <p>A runtime that is built with {@code jlink} needs the modules {@code java.security.jgss},
 * {@code java.security.sasl}, {@code jdk.security.auth} and {@code jdk.security.jgss}. To find KDCs
 * in DNS, it also needs {@code jdk.naming.dns}.
 */
package io.gofka.common.kerberos;
