/**
 * A mirror's login at its source, where it differs from the login of any client. The properties
 * come from a request, so {@link LoginMachine} has what they may make a machine read and send.
 *
 * <p>{@link SecretReferences} says which values may be references. {@link OAuthLogin} gets bearer
 * tokens, {@link MskLogin} signs for Amazon MSK, and {@link ReferencedKey} reads a client
 * certificate's key. {@link KerberosSourceLogin} limits the files of a login by GSSAPI.
 */
package io.gofka.mirror.login;
