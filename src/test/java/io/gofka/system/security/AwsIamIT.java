package io.gofka.system.security;

import static io.gofka.common.tls.TestCertificates.write;
import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Clock;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.TestCertificates;
import io.gofka.common.tls.TlsSettings;
import io.gofka.mirror.login.MskStandIn;
import io.gofka.mirror.login.TestSts;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.mirror.Side;
import io.gofka.system.process.DashboardProcess;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import io.gofka.system.process.Visitor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands with the client file of Amazon MSK, at a stand-in. All secrets have "hush". */
@InLongRuns
class AwsIamIT {
  @TempDir Path folder;

  private final TestCertificates ca = new TestCertificates("CA");
  private final Map<String, String> environment = new HashMap<>();
  private final int port = Ports.free();
  private TestSts sts;
  private MskStandIn msk;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    int behind = Ports.free();
    var tls = FileTls.load(TlsSettings.of(ca.trusting(ca.node("msk"))), "The stand-in").current();
    sts = new TestSts(Clock.SYSTEM, Duration.ofHours(1));
    msk = new MskStandIn(tls.context(), port, behind);
    node = MskStandIn.broker(port, behind).start();
    node.admin().createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
    Side.send(node.producer(Map.of()), "orders", 2);
    keepAwsOnThisMachine();
  }

  /** The AWS SDK finds the default profile, and no server but the test's. */
  private void keepAwsOnThisMachine() {
    System.getenv().keySet().stream()
        .filter(name -> name.startsWith("AWS_"))
        .forEach(name -> environment.put(name, ""));
    String profile = "[%s]\naws_access_key_id=%s\naws_secret_access_key=%s\n";
    String profiles =
        profile.formatted("default", "ANN", TestSts.secretOf("ANN"))
            + profile.formatted("wrong", "WRONG", "hush");
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    environment.put("AWS_ENDPOINT_URL", sts.url());
    environment.put("AWS_REGION", MskStandIn.REGION);
    environment.put("AWS_CONFIG_FILE", "" + write(folder.resolve("config"), ""));
    environment.put("AWS_SHARED_CREDENTIALS_FILE", "" + write(folder.resolve("keys"), profiles));
    environment.put("XDG_CONFIG_HOME", folder.toString());
  }

  @AfterEach
  void stop() throws Exception {
    node.close();
    msk.close();
    sts.close();
  }

  @Test
  void bothFormsOfTheFileLogIn() throws Exception {
    assertPrints(0, "value-1", "consume", "orders", "--end", file(MskStandIn.iam("")));
    assertPrints(0, "orders", "topics", file(MskStandIn.iamBearer("")));
    assertEquals(Set.of("AWS_MSK_IAM ANN", "OAUTHBEARER ANN"), Set.copyOf(msk.logins));
  }

  @Test
  void dashboardBackupDoctorAndProfilesLogIn() throws Exception {
    String role = "awsRoleArn=\"arn:aws:iam::123456789012:role/ops\"";
    for (var login : List.of(MskStandIn.iam(role), MskStandIn.iamBearer(role))) {
      String name = login.get("sasl.mechanism");
      assertPrints(0, name, "profiles", "add", name, file(login));
      String profile = "--profile=" + name;
      assertPrints(0, "", "backup", "run", "" + folder.resolve(name), profile);
      assertPrints(0, "accepts the login of the AWS identity", "doctor", "--json", profile);
      try (var dashboard = new DashboardProcess(launch("dashboard", profile))) {
        String url = dashboard.page() + "/api/v1/topics/orders/export?format=jsonl";
        String body = new Visitor(Optional.empty()).get(url).body();
        assertTrue(body.contains("value-1"), body);
      }
    }
    assertTrue(msk.logins.stream().allMatch(it -> it.contains(" ROLE")), msk.logins::toString);
  }

  @Test
  void refusalsSayWhy() throws Exception {
    String wrong = file(MskStandIn.iam("awsProfileName=wrong"));
    assertPrints(1, "Access denied", "topics", wrong);
    assertPrints(1, "kafka-cluster:Connect", "doctor", wrong);
    assertPrints(2, "awsDebugCreds", "topics", file(MskStandIn.iam("awsDebugCreds=true")));
    write(folder.resolve("keys"), "");
    assertPrints(1, "no profile or role has keys", "topics", file(MskStandIn.iamBearer("")));
    assertEquals(List.of(), msk.logins);
  }

  private String file(Map<String, String> login) throws IOException {
    var properties = new Properties();
    properties.putAll(ca.trusting());
    properties.putAll(login);
    properties.put("bootstrap.servers", "127.0.0.1:" + port);
    Path file = Files.createTempFile(folder, "client", ".properties");
    try (var out = Files.newBufferedWriter(file)) {
      properties.store(out, null);
    }
    return "--command-config=" + file;
  }

  private ForkedProcess launch(String... words) {
    var command = new ArrayList<>(GofkaProcess.shortLived("256m", List.of(), words));
    if (!words[0].equals("profiles")) {
      command.add("--timeout=600");
    }
    return ForkedProcess.start(command, environment, null);
  }

  private void assertPrints(int exitCode, String part, String... words) {
    try (var process = launch(words)) {
      ForkedProcess.Result result = process.await(LONG_LIMIT);
      assertEquals(exitCode, result.exitCode(), result::all);
      assertTrue(result.all().contains(part), result::all);
      assertFalse(result.all().contains("hush"), result::all);
    }
  }
}
