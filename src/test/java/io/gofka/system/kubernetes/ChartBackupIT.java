package io.gofka.system.kubernetes;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import io.gofka.system.process.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the arguments and variables of the chart's CronJob against a node with TLS and logins. A
 * folder stands for the pod's file system.
 */
@Needs({Need.HELM, Need.RCLONE})
class ChartBackupIT {
  private static final String PASSWORD = "admin-secret";

  @TempDir Path root;

  private final String address = "127.0.0.1:" + Ports.free();

  private record Container(List<String> arguments, Map<String, String> variables) {}

  @Test
  void renderedCommandWritesAPointThatRestores() throws IOException {
    try (S3Server s3 = S3Server.rclone();
        var node = securedNode()) {
      node.start();
      String endpoint = s3.settings().get("gofka.remote.endpoint");
      Container toClaim = render("claim: safe", s3);
      Container toBucket =
          render(
              "bucket: {name: archive, prefix: a/b, endpoint: '" + endpoint + "', secret: keys}",
              s3);
      run(toClaim, List.of("topics", "create", "orders"));

      assertTrue(run(toClaim, toClaim.arguments).contains("complete point with 1 topic"));
      assertTrue(Files.isDirectory(root.resolve("backup/gofka")));
      assertTrue(run(toBucket, toBucket.arguments).contains("complete point with 1 topic"));

      // As docs/kubernetes.md says.
      List<String> restore = new ArrayList<>(toBucket.arguments);
      Collections.replaceAll(restore, "run", "restore");
      Collections.replaceAll(restore, "--keep=7d", "--yes");
      restore.addAll(List.of("--topic=orders", "--as=copy"));
      assertTrue(run(toBucket, restore).contains("Restored 1 topic"));
    }
  }

  private GofkaProcess securedNode() throws IOException {
    Instant from = Instant.now().minus(Duration.ofDays(1));
    Instant until = from.plus(Duration.ofDays(90));
    var authority = new CertificateAuthority("CN=kafka-ca", from, until);
    Identity node = authority.issue("CN=kafka", List.of("127.0.0.1"), from, until);
    Path mount = Files.createDirectories(root.resolve("etc/gofka/tls"));
    Files.writeString(mount.resolve("ca.crt"), authority.identity().chainPem());
    return new GofkaProcess(
        BrokerSettings.named("chart-backup")
            .with("listeners", "SASL_SSL://" + address)
            .with(
                "ssl.keystore.location",
                Chart.file(node.keyPem()) + "," + Chart.file(node.chainPem()))
            .with("authorizer.class.name", "StandardAuthorizer")
            .with("super.users", "User:admin"),
        Map.of("LOGIN_USERS_ADMIN", PASSWORD));
  }

  private Container render(String backup, S3Server s3) {
    JsonNode container =
        Chart.render("gofka", Chart.SECURED + "backup: {" + backup + "}").stream()
            .filter(it -> it.path("kind").asText().equals("CronJob"))
            .findAny()
            .orElseThrow()
            .at("/spec/jobTemplate/spec/template/spec/containers/0");
    Map<String, String> variables = new HashMap<>(s3.environment());
    Map<String, String> secrets =
        Map.of(
            "admin-password", PASSWORD,
            "access-key-id", variables.put("AWS_ACCESS_KEY_ID", ""),
            "secret-access-key", variables.put("AWS_SECRET_ACCESS_KEY", ""));
    for (JsonNode variable : container.get("env")) {
      variables.put(
          variable.get("name").asText(),
          variable.has("value")
              ? outsideOfThePod(variable.get("value"), container)
              : secrets.get(variable.at("/valueFrom/secretKeyRef/key").asText()));
    }
    assertEquals("gofka.orders.svc:9092", variables.put("GOFKA_BOOTSTRAP", address));
    List<String> arguments = new ArrayList<>();
    container.get("args").forEach(it -> arguments.add(outsideOfThePod(it, container)));
    return new Container(arguments, variables);
  }

  private String outsideOfThePod(JsonNode value, JsonNode container) {
    String text = Variables.expanded(value.asText(), Map.of());
    if (!text.startsWith("/")) {
      return text;
    }
    assertTrue(
        container.findValuesAsText("mountPath").stream().anyMatch(it -> text.startsWith(it + "/")),
        text + " is on no volume");
    return root + text;
  }

  private static String run(Container container, List<String> arguments) {
    var command = GofkaProcess.shortLived("256m", List.of(), arguments.toArray(String[]::new));
    try (var process = ForkedProcess.start(command, container.variables, null)) {
      ForkedProcess.Result result = process.await(LIMIT);
      assertEquals(0, result.exitCode(), result::all);
      return result.out();
    }
  }
}
