/**
 * What nodes and clients share of Kerberos: the options of a {@code Krb5LoginModule}, the meaning
 * of the JDK's errors, and the rules that turn a Kerberos principal into a user. Only a process
 * that uses GSSAPI loads these classes.
 */
package io.gofka.common.kerberos;
