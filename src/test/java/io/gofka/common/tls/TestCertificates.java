package io.gofka.common.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A CA for a test, and its certificates as files and settings. */
public final class TestCertificates {
  private final Instant from = Instant.now().minus(Duration.ofDays(2));
  private final Instant until = Instant.now().plus(Duration.ofDays(30));
  private final CertificateAuthority authority;

  public TestCertificates(String name) {
    authority = new CertificateAuthority("CN=" + name, from, until);
  }

  public Identity ca() {
    return authority.identity();
  }

  /** For the address 127.0.0.1, and not for the name localhost. */
  public Identity node(String name) {
    return authority.issue("CN=" + name, List.of("127.0.0.1", "node.example"), from, until);
  }

  public Identity server(String host) {
    return authority.issue("CN=" + host, List.of(host), from, until);
  }

  public Identity client(String subject) {
    return authority.issue(subject, List.of(), from, until);
  }

  public Identity expired(String subject) {
    return authority.issue(subject, List.of("127.0.0.1"), from, from.plus(Duration.ofDays(1)));
  }

  public static String pem(Identity identity) {
    return identity.keyPem() + identity.chainPem();
  }

  /** Replaces the file in one step. */
  public static Path write(Path file, String text) {
    try {
      Path next = Files.writeString(file.resolveSibling(file.getFileName() + ".next"), text);
      return Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Settings of a Kafka client that trusts this CA and has no certificate. */
  public Map<String, String> trusting() {
    return Map.of(
        "security.protocol", "SSL",
        "ssl.truststore.type", "PEM",
        "ssl.truststore.certificates", ca().chainPem());
  }

  /** The same with a certificate. */
  public Map<String, String> trusting(Identity own) {
    Map<String, String> settings = new HashMap<>(trusting());
    settings.put("ssl.keystore.type", "PEM");
    settings.put("ssl.keystore.key", own.keyPem());
    settings.put("ssl.keystore.certificate.chain", own.chainPem());
    return settings;
  }
}
