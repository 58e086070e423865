package io.gofka.common.tls;

import io.gofka.common.Principal;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * How a listener speaks TLS with its clients.
 *
 * @param rules name the clients; empty when SASL does that instead
 */
public record ServerTls(FileTls files, ClientAuth clientAuth, Optional<PrincipalRules> rules) {
  /** The values of {@code ssl.client.auth}. */
  public enum ClientAuth {
    NONE,
    REQUESTED,
    REQUIRED
  }

  /** An engine for a new connection, with the material of this moment. */
  public SSLEngine newEngine() {
    SSLEngine engine = files.current().serverEngine();
    if (clientAuth == ClientAuth.REQUIRED) {
      engine.setNeedClientAuth(true);
    } else if (clientAuth == ClientAuth.REQUESTED) {
      engine.setWantClientAuth(true);
    }
    return engine;
  }

  /**
   * Who the client is, after its handshake; empty when its certificate doesn't say.
   *
   * @throws TlsException when no rule matches its certificate
   */
  public Optional<Principal> principalOf(SSLSession session) {
    if (rules.isEmpty() || clientAuth == ClientAuth.NONE) {
      return Optional.empty();
    }
    try {
      X509Certificate certificate = (X509Certificate) session.getPeerCertificates()[0];
      String subject = certificate.getSubjectX500Principal().getName();
      return Optional.of(
          rules
              .get()
              .principalOf(subject)
              .orElseThrow(
                  () ->
                      new TlsException(
                          "no rule of ssl.principal.mapping.rules matches " + subject)));
    } catch (SSLPeerUnverifiedException withoutCertificate) {
      return Optional.empty();
    }
  }
}
