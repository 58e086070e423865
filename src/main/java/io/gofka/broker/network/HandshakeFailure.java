package io.gofka.broker.network;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Says for the log why the TLS handshake of a client has failed. */
final class HandshakeFailure {
  private static final int MAX_CAUSES = 10;
  private static final int MAX_DETAIL = 200;
  private static final String ALERT = "Received fatal alert: ";
  private static final String PLAIN_ALERT = "Unexpected plaintext alert received: ";

  private static final String BROKEN_OFF = "it has broken off the TLS handshake";
  private static final String CHECK_TRUST =
      "check that it trusts this node's CA, and that it connects by a host name that is in the"
          + " node's certificate";

  private HandshakeFailure() {}

  /**
   * The reason, with the client as "it"; empty when it has only gone away before its first message.
   *
   * @param greeted whether that message has arrived
   */
  static Optional<String> reason(Throwable failure, boolean greeted) {
    List<Throwable> causes =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).toList();
    Throwable root = causes.get(causes.size() - 1);
    if (root instanceof IOException
        && !(root instanceof SSLException)
        && !has(causes, CertificateException.class)) {
      // A client that doesn't accept the certificate may close before its alert is read.
      return Optional.of(BROKEN_OFF + "; " + CHECK_TRUST).filter(any -> greeted);
    }
    String detail = Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName());
    detail = detail.substring(0, Math.min(detail.length(), MAX_DETAIL));
    if (has(causes, CertificateExpiredException.class)) {
      return Optional.of("its certificate has expired (" + detail + ")");
    }
    if (has(causes, CertificateNotYetValidException.class)) {
      return Optional.of("its certificate is not valid yet (" + detail + ")");
    }
    if (has(causes, CertificateException.class)) {
      return Optional.of(
          "its certificate is not one for clients from a CA in the trust store (" + detail + ")");
    }
    return Optional.of(ofProtocol(detail));
  }

  /** The JDK and BoringSSL tell these apart only by their messages. */
  private static String ofProtocol(String detail) {
    if (detail.matches(".*(Empty.*certificate chain|PEER_DID_NOT_RETURN_A_CERTIFICATE).*")) {
      return "it has shown no certificate of a CA in the trust store, and ssl.client.auth is"
          + " required";
    }
    boolean isAlert =
        detail.contains(ALERT) || detail.contains(PLAIN_ALERT) || detail.contains("_ALERT_");
    // OpenSSL sends its alert without encryption, which not every engine can read at this point.
    if (isAlert
        || detail.matches(".*(Insufficient buffer remaining for AEAD|BAD_PACKET_LENGTH).*")) {
      String alert = isAlert ? " (" + detail + ")" : "";
      return BROKEN_OFF + alert + "; " + CHECK_TRUST;
    }
    if (detail.matches(".*(no cipher suites in common|NO_SHARED_CIPHER).*")) {
      return "it offers none of the cipher suites in ssl.cipher.suites";
    }
    if (detail.matches(".*(protocol|UNSUPPORTED_PROTOCOL).*")) {
      return "it offers none of the versions in ssl.enabled.protocols (" + detail + ")";
    }
    return "its TLS handshake has failed (" + detail + ")";
  }

  private static boolean has(List<Throwable> causes, Class<?> type) {
    return causes.stream().anyMatch(type::isInstance);
  }
}
