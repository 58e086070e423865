package io.gofka.tools.doctor;

import io.gofka.common.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Judges when a certificate expires, with the limits of the alert rules for Prometheus. */
public final class CertificateEnd {
  private static final Duration SOON = Duration.ofDays(14);
  private static final Duration IMMINENT = Duration.ofDays(2);
  private static final String REMEDY = "Replace the certificate in the node's key store.";

  private CertificateEnd() {}

  /**
   * Empty if there is enough time left.
   *
   * @param owner such as {@code host:9093}
   */
  public static Optional<Finding> judge(Check check, String owner, Instant end, Instant now) {
    if (!end.isAfter(now)) {
      String text = "The certificate of %s expired at %s.".formatted(owner, Words.time(end));
      return Optional.of(Finding.failure(check, Cause.CERTIFICATE_EXPIRED, text, REMEDY));
    }
    if (end.isAfter(now.plus(SOON))) {
      return Optional.empty();
    }
    String text = "The certificate of %s expires at %s.".formatted(owner, Words.time(end));
    return Optional.of(
        end.isAfter(now.plus(IMMINENT))
            ? Finding.warning(check, Cause.CERTIFICATE_EXPIRES, text, REMEDY)
            : Finding.failure(check, Cause.CERTIFICATE_EXPIRES, text, REMEDY));
  }
}
