/**
 * Keys and certificates for TLS, by Kafka's {@code ssl.*} settings. Start with {@link FileTls},
 * which reads them and follows their files. {@link TlsMaterial} is one checked state of them;
 * {@link PrincipalRules} names the owner of a client certificate; {@link CertificateAuthority}
 * makes certificates.
 */
package io.gofka.common.tls;
