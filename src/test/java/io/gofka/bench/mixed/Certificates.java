package io.gofka.bench.mixed;

import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** PEM files for nodes: a new authority, and a key with a certificate from it. */
public record Certificates(Path trustStore, Path keyStore) {
  /** For nodes on loopback. */
  public static Certificates writeTo(Path folder) throws IOException {
    return writeTo(folder, List.of("127.0.0.1", "localhost"));
  }

  public static Certificates writeTo(Path folder, List<String> hosts) throws IOException {
    Instant until = Instant.now().plus(Duration.ofDays(365));
    var ca = new CertificateAuthority("CN=nodes", Instant.EPOCH, until);
    Identity node = ca.issue("CN=node", hosts, Instant.EPOCH, until);
    return new Certificates(
        Files.writeString(folder.resolve("ca.pem"), ca.identity().chainPem()),
        Files.writeString(folder.resolve("node.pem"), node.keyPem() + node.chainPem()));
  }
}
