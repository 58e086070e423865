package io.gofka.tools.doctor.connection;

import io.gofka.client.connection.Failures;
import io.gofka.common.HostPort;
import io.gofka.common.TlsFailure;
import io.gofka.common.Words;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.CertificateEnd;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.connection.PortProbes.OfferedTls;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;

/**
 * Explains why a client has got no answer from a port that has TLS.
 *
 * @param own the certificates of the client
 */
record TlsCauses(HostPort address, List<X509Certificate> own, OfferedTls offered) {
  private static final int MAX_CAUSES = 10;
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  /** Empty if the failure has nothing to do with TLS. */
  Optional<Obstacle> explain(Throwable failure, Instant now) {
    List<Throwable> causes =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).toList();
    if (causes.stream().anyMatch(SocketTimeoutException.class::isInstance)) {
      return Optional.empty();
    }
    if (causes.stream().anyMatch(CertificateException.class::isInstance)
        && !offered.chain().isEmpty()) {
      return Optional.of(outOfDate(now).orElseGet(() -> refusedByClient(failure)));
    }
    // In TLS 1.3, a server refuses a client after the handshake, often by closing the connection.
    if (offered.asksForCertificate()) {
      return Optional.of(refusedByServer());
    }
    return failure instanceof SSLHandshakeException || offered.chain().isEmpty()
        ? Optional.of(mismatch(failure))
        : Optional.empty();
  }

  private Optional<Obstacle> outOfDate(Instant now) {
    for (X509Certificate certificate : offered.chain()) {
      Instant from = certificate.getNotBefore().toInstant();
      Instant until = certificate.getNotAfter().toInstant();
      if (until.isBefore(now)) {
        return CertificateEnd.judge(Check.TLS, address.toString(), until, now).map(Obstacle::new);
      }
      if (from.isAfter(now)) {
        return Optional.of(
            new Obstacle(
                Check.TLS,
                Cause.CERTIFICATE_NOT_YET_VALID,
                "The certificate of %s is valid from %s, and this machine's clock shows %s."
                    .formatted(address, Words.time(from), Words.time(now)),
                "Correct the clock of this machine, or of the machine that issued the certificate."));
      }
    }
    return Optional.empty();
  }

  private Obstacle refusedByClient(Throwable failure) {
    X509Certificate leaf = offered.chain().get(0);
    if (String.valueOf(failure.getMessage())
        .matches(".*No (subject alternative|name matching).*")) {
      return new Obstacle(
          Check.TLS,
          Cause.CERTIFICATE_FOR_OTHER_HOST,
          "The certificate of %s is for %s, not for %s."
              .formatted(address, namesOf(leaf), address.host()),
          "Connect by a name in the certificate, or issue a certificate that has %s as a subject alternative name."
              .formatted(address.host()));
    }
    return new Obstacle(
        Check.TLS,
        Cause.CERTIFICATE_UNTRUSTED,
        "The client doesn't trust the certificate of %s, issued by %s: %s."
            .formatted(
                address,
                leaf.getIssuerX500Principal(),
                TlsFailure.refusal(failure).orElseGet(() -> Failures.reason(failure))),
        "Name that CA's certificate in ssl.truststore.location, or with --tls-ca. The broker's key"
            + " store must contain the certificates of intermediate CAs.");
  }

  private static String namesOf(X509Certificate certificate) {
    List<Object> names = new ArrayList<>();
    try {
      Collection<List<?>> all = certificate.getSubjectAlternativeNames();
      for (List<?> name : all == null ? List.<List<?>>of() : all) {
        if (name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS)) {
          names.add(name.get(1));
        }
      }
    } catch (CertificateParsingException unreadable) {
      // The subject remains.
    }
    return names.isEmpty() ? certificate.getSubjectX500Principal().toString() : Words.list(names);
  }

  private Obstacle refusedByServer() {
    if (own.isEmpty()) {
      return new Obstacle(
          Check.TLS,
          Cause.CLIENT_CERTIFICATE_REQUIRED,
          "The listener at " + address + " requires a client certificate, and the client has none.",
          "Name the client's key and certificate in ssl.keystore.location, or with --tls-cert."
              + " If this is a node's server.port, which is only for other nodes, use the port of"
              + " a Kafka listener instead.");
    }
    return new Obstacle(
        Check.TLS,
        Cause.CLIENT_CERTIFICATE_REFUSED,
        "The listener at %s refuses the client certificate of %s, issued by %s."
            .formatted(
                address, own.get(0).getSubjectX500Principal(), own.get(0).getIssuerX500Principal()),
        "Use a certificate of a CA in the broker's trust store, or add this CA to that store.");
  }

  private Obstacle mismatch(Throwable failure) {
    return new Obstacle(
        Check.TLS,
        Cause.TLS_MISMATCH,
        "The TLS handshake with %s fails: %s.".formatted(address, Failures.reason(failure)),
        "Compare ssl.enabled.protocols and ssl.cipher.suites of the client and the broker.");
  }
}
