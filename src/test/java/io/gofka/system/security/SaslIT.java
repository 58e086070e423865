package io.gofka.system.security;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.node.login.TestIssuer;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.Kcat;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** kcat and Kafka's tools log in at a broker whose controller is another process. */
@InLongRuns
class SaslIT {
  private static final String MODULES = "org.apache.kafka.common.security.";
  private static final String INVALID = "Invalid username or password";
  private static final String TOOLS = "org.apache.kafka.tools.";

  private static final Path FOLDER = TestFolders.create("sasl");
  private static final List<ForkedProcess> NODES = new ArrayList<>();
  private static TestIssuer issuer;
  private static String broker;
  private static String controller;

  @BeforeAll
  static void start() throws IOException {
    issuer = new TestIssuer();
    int[] ports = IntStream.generate(Ports::free).limit(4).toArray();
    controller = "127.0.0.1:" + ports[0];
    broker = "127.0.0.1:" + ports[1];
    NODES.add(node(1, "controller", ports[2], ports[2], controller));
    NODES.add(node(2, "broker", ports[3], ports[2], broker));
    for (ForkedProcess node : NODES) {
      Await.until(node::out, () -> node.out().contains(" is ready for "));
    }
  }

  private static ForkedProcess node(int id, String role, int port, int peer, String listener)
      throws IOException {
    String yaml =
        """
        server:
          data_dir: %s
          node_id: n%d
          id: %d
          roles: [%s]
          address: 127.0.0.1
          port: %d
          cluster.peers: {n1: "127.0.0.1:%d"}
        http.port: -1
        login:
          users: {admin: admin-secret, %s: its-secret}
          oauth: {issuer: "%s", audience: kafka}
        kafka:
          listeners: SASL_PLAINTEXT://%s
          delegation.token.secret.key: token-secret
        """
            .formatted(
                FOLDER.resolve(role), id, id, role, port, peer, role, issuer.url(), listener);
    Path file = Files.writeString(FOLDER.resolve(role + ".yaml"), yaml);
    return ForkedProcess.start(
        Java.command(
            "256m",
            List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:ActiveProcessorCount=4", // Connections on another loop than the checks.
                "-jar",
                GofkaProcess.jar().toString(),
                "server",
                "--config",
                file.toString())));
  }

  @AfterAll
  static void stop() {
    List<String> logs = NODES.stream().map(node -> node.out() + node.err()).toList();
    NODES.forEach(ForkedProcess::close);
    issuer.close();
    logs.forEach(log -> assertFalse(log.contains("-secret"), log));
  }

  private static void assertLogged(String user, String reason) {
    ForkedProcess node = NODES.get(1);
    Await.until(
        node::out,
        () -> node.out().lines().anyMatch(line -> line.contains(user) && line.contains(reason)));
  }

  private static String[] kcat(String mechanism, String user, String password, String more) {
    return "-X security.protocol=SASL_PLAINTEXT -X sasl.mechanism=%s -X sasl.username=%s -X sasl.password=%s %s"
        .formatted(mechanism, user, password, more)
        .split(" ", -1);
  }

  private static void assertKcatIsTold(String reason, String... args) {
    try (ForkedProcess kcat = Kcat.start(broker, null, args)) {
      Await.until(kcat::err, () -> kcat.err().contains(reason));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
  @Needs(Need.KCAT)
  void kcatWritesAndReadsWithTheRightPasswordOnly(String mechanism) throws IOException {
    Path line = Files.writeString(FOLDER.resolve(mechanism), "hello\n");

    Kcat.run(broker, line, kcat(mechanism, "broker", "its-secret", "-P -t " + mechanism));
    String read =
        Kcat.run(
            broker, null, kcat(mechanism, "controller", "its-secret", "-C -e -q -t " + mechanism));

    assertEquals("hello\n", read);
    assertKcatIsTold(INVALID, kcat(mechanism, "broker", "wrong-secret", "-L -m 100"));
    assertLogged(mechanism, "wrong password");
  }

  @Test
  @Needs(Need.KCAT)
  void kcatsUnsignedTokenIsRefused() {
    String unsigned =
        "-X enable.sasl.oauthbearer.unsecure.jwt=true -X sasl.oauthbearer.config=principal=admin";

    assertKcatIsTold(
        "the token must be signed", kcat("OAUTHBEARER", "-", "-", unsigned + " -L -m 100"));
    assertLogged("OAUTHBEARER", "the token must be signed");
  }

  private static String password(String mechanism, String user, String password, String more) {
    String module = mechanism.equals("PLAIN") ? "plain.Plain" : "scram.Scram";
    return """
    sasl.mechanism=%s
    sasl.jaas.config=%s%sLoginModule required username="%s" password="%s" %s;
    """
        .formatted(mechanism, MODULES, module, user, password, more);
  }

  private static String bearer(String token) throws IOException {
    Files.writeString(FOLDER.resolve("token"), token);
    return """
    sasl.mechanism=OAUTHBEARER
    sasl.jaas.config=MODULEOAuthBearerLoginModule required;
    sasl.login.callback.handler.class=MODULEOAuthBearerLoginCallbackHandler
    sasl.oauthbearer.jwt.validator.class=MODULEClientJwtValidator
    sasl.oauthbearer.token.endpoint.url=FILE
    """
        .replace("MODULE", MODULES + "oauthbearer.")
        .replace("FILE", FOLDER.resolve("token").toUri().toString());
  }

  private static ForkedProcess.Result tool(String mainClass, String login, String args)
      throws IOException {
    Path file =
        Files.writeString(FOLDER.resolve("client"), "security.protocol=SASL_PLAINTEXT\n" + login);
    List<String> options =
        new ArrayList<>(
            List.of(
                "-XX:TieredStopAtLevel=1",
                "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls="
                    + FOLDER.resolve("token").toUri(),
                "-cp",
                Java.testClassPath(),
                mainClass,
                "--command-config",
                file.toString()));
    options.addAll(List.of(args.split(" ", -1)));
    return ForkedProcess.run(Java.command("256m", options), LIMIT);
  }

  private static String succeeds(String mainClass, String login, String args) throws IOException {
    ForkedProcess.Result result = tool(mainClass, login, args);
    assertEquals(0, result.exitCode(), result::all);
    return result.out();
  }

  private static void assertToolIsTold(String reason, String login) throws IOException {
    ForkedProcess.Result result =
        tool(TOOLS + "TopicCommand", login, "--list --bootstrap-server " + broker);
    assertNotEquals(0, result.exitCode());
    assertTrue(result.all().contains(reason), result::all);
  }

  @Test
  void userOfKafkaConfigsLogsInAtBrokerAndController() throws IOException {
    String user = " --entity-type users --entity-name alice";
    succeeds(
        "org.apache.kafka.tools.ConfigCommand",
        password("PLAIN", "admin", "admin-secret", ""),
        "--alter --add-config SCRAM-SHA-512=[iterations=8192,password=alice-secret]"
            + user
            + " --bootstrap-server "
            + broker);

    String described =
        succeeds(
            TOOLS + "MetadataQuorumCommand",
            password("SCRAM-SHA-512", "alice", "alice-secret", ""),
            "--bootstrap-controller " + controller + " describe --status");

    assertTrue(described.contains("LeaderId"), described);
    assertToolIsTold(INVALID, password("SCRAM-SHA-256", "alice", "alice-secret", ""));
    assertLogged("alice", "no password for this mechanism");
  }

  @Test
  void bearerTokenMakesADelegationTokenAndBothExpire() throws IOException {
    String at = " --bootstrap-server " + broker;
    String created =
        succeeds(
            TOOLS + "DelegationTokenCommand",
            bearer(issuer.token("carol", 3600)),
            "--create --max-life-time-period -1" + at);
    String[] token =
        created
            .lines()
            .filter(line -> line.contains("User:carol"))
            .findFirst()
            .get()
            .split("\\s+", -1);
    String holder = password("SCRAM-SHA-256", token[0], token[1], "tokenauth=true");
    succeeds(TOOLS + "TopicCommand", holder, "--list" + at);

    succeeds(
        TOOLS + "DelegationTokenCommand",
        bearer(issuer.token("carol", 3600)),
        "--expire --expiry-time-period -1 --hmac " + token[1] + at);

    assertToolIsTold("the delegation token has expired", holder);
    assertToolIsTold("the token has expired at", bearer(issuer.token("dave", -60)));
    assertLogged("dave", "the token has expired at");
  }
}
