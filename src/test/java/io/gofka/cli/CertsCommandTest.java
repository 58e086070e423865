package io.gofka.cli;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.network.KafkaServerVerticle;
import io.gofka.common.tls.LogLines;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.TestNode;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Ports;
import io.vertx.core.Future;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertsCommandTest {

  @TempDir Path folder;
  private final StringWriter output = new StringWriter();

  private int demo(Path to, String... options) {
    List<String> words = new ArrayList<>(List.of("certs", "demo", "--dir", to.toString()));
    words.addAll(List.of(options));
    ServerRunner none = new ServerRunner(any -> Future.failedFuture("none"), Map.of(), System.err);
    PrintWriter writer = new PrintWriter(output, true);
    return GofkaCommand.run(none, writer, writer, words.toArray(String[]::new));
  }

  @Test
  void keysAreForTheirOwnerAndAreNeverOverwritten() throws Exception {
    assertEquals(0, demo(folder, "--client", "alice,bob", "--host", "kafka.example,10.0.0.1"));
    for (String key : List.of("ca.key", "node.pem", "alice.pem", "bob.pem")) {
      assertEquals(
          "rw-------",
          PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(key))));
    }
    assertTrue(output.toString().contains("kafka.example, 10.0.0.1"), output::toString);
    String key = Files.readString(folder.resolve("ca.key"));
    assertEquals(1, demo(folder));
    assertTrue(output.toString().contains("exists already"), output::toString);
    assertEquals(key, Files.readString(folder.resolve("ca.key")));
  }

  @Test
  void namesThatAreNoFilesOrHostsAreRefused() {
    assertEquals(2, demo(folder, "--client", "../x"));
    assertEquals(2, demo(folder, "--client", "node"));
    assertEquals(2, demo(folder, "--host", "kafka:9092"));
    assertEquals(2, demo(folder, "--days", "0"));
  }

  @Test
  @InLongRuns
  @Needs(Need.KCAT)
  void settingsWorkForTheNodeKafkasToolsAndKcat() throws Exception {
    assertEquals(0, demo(folder));
    String address = "127.0.0.1:" + Ports.free();
    Map<String, String> elsewhere =
        Map.of(
            "KAFKA_LISTENERS", "SSL://" + address,
            "SERVER_DATA_DIR", folder + "/data",
            "GOFKA_HTTP_PORT", "-1");
    try (TestNode node = new TestNode().withEnvironment(elsewhere)) {
      node.withYaml(Files.readString(folder.resolve("node.yaml"))).start();
      Properties tools = Utils.loadProps(folder + "/admin.properties");
      tools.put("bootstrap.servers", address);
      try (Admin admin = Admin.create(tools)) {
        assertEquals(1, admin.describeCluster().nodes().get().size());
      }
      tryKcat("kcat -m 3 -b " + address);
    }
  }

  private void tryKcat(String kcat) {
    String admin = kcat + " -m 60 -F " + folder + "/admin.kcat.conf";
    var copied = shell("echo hello | " + admin + " -P -t a && " + admin + " -C -t a -e -q");
    assertEquals("hello", copied.out().strip(), copied.all());
    assertEquals(0, demo(folder.resolve("other")));
    String tls = " -X security.protocol=SSL -X ssl.ca.location=" + folder;
    try (LogLines log = new LogLines(KafkaServerVerticle.class)) {
      Map.of(
              "",
              "it speaks plaintext",
              tls + "/ca.pem",
              "it has shown no certificate",
              tls + "/other/ca.pem",
              "trusts this node's CA")
          .forEach(
              (options, logged) ->
                  log.provoke(
                      logged, () -> assertNotEquals(0, shell(kcat + options + " -L").exitCode())));
    }
  }

  private static ForkedProcess.Result shell(String line) {
    return ForkedProcess.run(List.of("sh", "-c", line), LIMIT);
  }
}
