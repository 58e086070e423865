/** TLS, logins and ACLs. The tests with Kerberos are in {@code kerberos}. */
package io.gofka.system.security;
