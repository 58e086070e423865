/**
 * Keys and certificates for TLS, by Kafka's {@code ssl.*} settings. Start with {@link FileTls},
 * which reads them and follows their files. {@link TlsMaterial} is one checked state of them;
 * {@link PrincipalRules} names the owner of a client certificate; {@link CertificateAuthority}
 * makes certificates.
 *
 * <p>Keys in PEM may be PKCS#8, PKCS#1 or EC keys, also encrypted. The content shows a store's
 * format, so {@code ssl.keystore.type} is not needed.
 *
 * <h2>Providers</h2>
 *
 * <p>On Linux, a listener encrypts with BoringSSL. It uses the JDK's TLS in these cases:
 *
 * <ul>
 *   <li>{@code ssl.provider} is {@code SunJSSE}.
 *   <li>The listener asks for client certificates, because BoringSSL takes only certificates with
 *       RSA, P-256 or P-384 keys. If all clients have such keys, set {@code ssl.provider:
 *       BoringSSL}.
 *   <li>{@code ssl.cipher.suites} is set, or the key store has several keys, or a key that is
 *       neither RSA nor EC.
 *   <li>The library can't be loaded: it is for x86-64 and ARM64 with glibc, and needs a temporary
 *       folder without {@code noexec}, which {@code -Dio.netty.native.workdir} can name.
 *   <li>A client offers no elliptic curve.
 * </ul>
 *
 * <p>Replication uses BoringSSL once TLS between nodes is required. It uses the JDK's TLS for the
 * same settings and key stores as a listener, and between two nodes whose keys BoringSSL refuses.
 * Other connections between nodes always use the JDK's TLS.
 *
 * <p>The JDK renews the keys of a TLS 1.3 connection after 128 GiB. BoringSSL renews them only when
 * the other side asks.
 *
 * <p>A handshake may take 30 s and 96 KiB. A listener works on 512 handshakes at once. While more
 * are waiting, a client that takes over 2 s for a step is disconnected.
 */
package io.gofka.common.tls;
