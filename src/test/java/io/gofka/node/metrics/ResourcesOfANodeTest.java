package io.gofka.node.metrics;

import static io.gofka.common.tls.TestCertificates.pem;
import static io.gofka.common.tls.TestCertificates.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import io.gofka.support.InCi;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What {@code /metrics} of a running node says of its disks, certificates, logins and files. */
@InCi
class ResourcesOfANodeTest {
  private static final String FAILED_LOGINS = "gofka_failed_logins_total";

  @RegisterExtension final TestNode node = new TestNode().startedByTest();
  @TempDir Path folder;

  private final Instant now = Instant.now();

  @Test
  @Needs(Need.UNIX)
  void dataDirectoryAndEachLogDirectoryHaveTheSpaceOfTheirDisks() throws Exception {
    node.with("http.port", 0)
        .with("server.data_dir", folder.resolve("data"))
        .with("kafka.log.dirs", folder.resolve("a") + "," + folder.resolve("b"))
        .start();
    double capacity = (double) Files.getFileStore(folder).getTotalSpace();
    for (String name : List.of("data", "a", "b")) {
      String label = "{directory=\"" + folder.resolve(name) + "\"}";
      awaitMetric("gofka_directory_capacity_bytes" + label, capacity);
      double free = node.metric("gofka_directory_free_bytes" + label).orElseThrow();
      assertTrue(free > 0 && free < capacity, free + " of " + capacity);
    }
    double open = node.metric("process_open_fds").orElseThrow();
    assertTrue(open > 3 && open < node.metric("process_max_fds").orElseThrow(), open + " files");
    assertEquals(Optional.of(1.0), node.metric("gofka_build_info{version=\""));
    assertEquals(Optional.empty(), node.metric("gofka_certificate_"));
  }

  @Test
  void endOfACertificateFollowsItsFileAndIsThatOfTheCaIfTheCaExpiresFirst() throws Exception {
    var ca = new CertificateAuthority("CN=CA", inDays(-1), inDays(50));
    Path keys = write(folder.resolve("node.pem"), pem(validFor(10, ca)));
    Path trust = write(folder.resolve("ca.pem"), ca.identity().chainPem());
    node.withYaml(
            """
            server:
              node_id: n1
              id: 1
              address: 127.0.0.1
              port: %1$d
              cluster: {peers: {n1: "127.0.0.1:%1$d"}, tls: {keystore: '%2$s', truststore: '%3$s'}}
            http.port: 0
            kafka:
              listeners: SSL://127.0.0.1:0,TOOLS://127.0.0.1:%4$d
              controller.listener.names: TOOLS
              listener.security.protocol.map: SSL:SSL,TOOLS:SSL
              ssl.keystore.location: '%2$s'
            """
                .formatted(Ports.free(), keys, trust, Ports.free()))
        .start();
    awaitCertificatesEndInDays(10);

    write(keys, pem(validFor(30, ca)));
    awaitCertificatesEndInDays(30);

    Identity outlastingItsCa = validFor(90, ca);
    write(
        keys,
        pem(
            new Identity(
                outlastingItsCa.key(),
                List.of(outlastingItsCa.certificate(), ca.identity().certificate()))));
    awaitCertificatesEndInDays(50);
  }

  @Test
  void onlyFailedLoginsAreCounted() throws Exception {
    node.withYaml(
            """
            http: {port: 0, login: false}
            login.users: {ops: right-password}
            kafka:
              listeners: SASL_PLAINTEXT://127.0.0.1:0
              sasl.enabled.mechanisms: PLAIN
            """)
        .start();
    logIn("right-password");
    assertEquals(Optional.of(0.0), node.metric(FAILED_LOGINS));

    Throwable refusal = assertThrows(ExecutionException.class, () -> logIn("wrong")).getCause();
    assertInstanceOf(SaslAuthenticationException.class, refusal);
    Await.until("a failed login", () -> node.metric(FAILED_LOGINS).orElseThrow() >= 1);
  }

  private void logIn(String password) throws Exception {
    Map<String, String> login =
        Map.of(
            "security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", "PLAIN",
            "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"ops\" password=\"%s\";"
                    .formatted(password));
    try (Admin admin = Admin.create(node.client(login))) {
      admin.describeCluster().nodes().get();
    }
  }

  private Identity validFor(int days, CertificateAuthority ca) {
    return ca.issue("CN=n1", List.of("127.0.0.1"), inDays(-1), inDays(days));
  }

  private Instant inDays(int days) {
    return now.plus(Duration.ofDays(days));
  }

  private void awaitCertificatesEndInDays(int days) {
    for (String user : List.of("SSL", "TOOLS", "server.cluster.tls")) {
      awaitMetric(
          "gofka_certificate_expiry_timestamp_seconds{used_by=\"" + user + "\"}",
          (double) inDays(days).getEpochSecond());
    }
  }

  private void awaitMetric(String series, double value) {
    Await.until(series + " " + value, () -> node.metric(series).equals(Optional.of(value)));
  }
}
