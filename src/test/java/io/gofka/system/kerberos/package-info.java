/** Logins by Kerberos, with MIT's KDC on a loopback address. */
package io.gofka.system.kerberos;
