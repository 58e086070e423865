package io.gofka.system.security;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.system.ReplicatedLoad;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.Ports;
import io.gofka.system.process.Visitor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes from the jar with a cluster file each, and Kafka's clients. All passwords are "secret". */
@InLongRuns
class RemovedUsersIT {
  private static final String FILE =
      """
      topics: {cards: {replicas: 1, settings: {gofka.value.schema.validation: none}}}
      users:
        ann: &user {password: '${directory:FOLDER:secret}'}
        bob: *user
        cem: *user
      user-groups: {team: {members: [ann, bob, cem]}}
      acls:
        - {principal: 'Group:team', allow: describe_configs, cluster: true}
        - {principal: guest, allow: read, topic: cards}
      """;

  private final List<Integer> ports = Stream.generate(Ports::free).limit(9).toList();
  private final Map<Integer, ForkedProcess> nodes = new HashMap<>();
  private final List<Admin> clients = new ArrayList<>();
  private final List<Integer> ids = List.of(1, 2, 3);

  @TempDir Path folder;

  @AfterEach
  void stopAll() {
    clients.forEach(Admin::close);
    nodes.values().forEach(ForkedProcess::close);
  }

  @Test
  void removalsCloseConnectionsAndOutliveRestartsUnderLoad() throws Exception {
    startAll();
    try (var load =
        new ReplicatedLoad(login("admin", "secret", false), "load", List.of("none", "lz4"))) {
      load.start();
      load.awaitProgress();
      Admin ann = connect(login("ann", "secret", false));
      var token = ann.createDelegationToken().delegationToken().get();
      Admin byToken = connect(login(token.tokenInfo().tokenId(), token.hmacAsBase64String(), true));
      Admin bob = connect(login("bob", "secret", false));
      Admin cem = connect(login("cem", "secret", false));
      Visitor page = new Visitor(Optional.empty());
      page.send(
          "POST",
          api(3, "/session"),
          Map.of("Content-Type", "application/json"),
          "{\"user\":\"ann\",\"password\":\"secret\"}");
      assertEquals(200, page.get(api(3, "/views/topics")).statusCode());

      gofka(
          "users set cem --new-password-file "
              + Files.writeString(folder.resolve("other"), "other"));
      assertEquals(
          "User 'ann' is removed.",
          gofka("users remove ann --yes").lines().reduce("", (earlier, last) -> last));
      var removal =
          new Visitor(Optional.empty())
              .send(
                  "DELETE",
                  api(2, "/users/bob"),
                  Map.of(
                      "Authorization",
                      "Basic YWRtaW46c2VjcmV0",
                      "Content-Type",
                      "application/json"),
                  "{}");
      assertEquals("{}", removal.body().strip());

      List.of(ann, byToken, bob).forEach(this::awaitShutOut);
      askEachBroker(cem); // Its old password would open no new connection.
      Await.until("the session ends", () -> page.get(api(3, "/views/topics")).statusCode() == 401);
      String tight = tighten();
      assertFalse(tight.matches("(?s).*\\b(ann|bob|guest)\\b.*"), tight);

      for (int id : ids) {
        load.awaitInSync();
        nodes.get(id).kill();
        nodes.remove(id).close();
        start(id, id == 1 ? FILE.replace("  ann: &user", "  admin: &user") : FILE);
        load.awaitProgress();
        assertEquals(tight, export());
      }
      awaitLog(3, "file-3.yaml:3: user ann is not applied, because it was removed or changed");
      load.awaitInSync();
      restart(1);
      assertEquals(tight, export(), "the file of broker 1 is rolled back");
      load.awaitProgress();
      assertEquals(List.of(), load.endAndCheck());
    }
  }

  private String tighten() {
    gofka("acls remove guest read --topic cards --yes");
    gofka("configs set topic cards gofka.value.schema.validation=id");
    return export();
  }

  private String export() {
    return gofka("export --only topics=cards --only users --only user-groups --only acls");
  }

  private Map<String, String> login(String user, String password, boolean byToken) {
    return Map.of(
        "bootstrap.servers",
        String.join(",", ids.stream().map(this::address).toList()),
        "security.protocol",
        "SASL_PLAINTEXT",
        "sasl.mechanism",
        "SCRAM-SHA-512",
        "sasl.jaas.config",
        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\" tokenauth=%s;"
            .formatted(user, password, byToken));
  }

  /** A broker may learn of a credential after the client. */
  private Admin connect(Map<String, String> login) {
    Await.until(
        "each broker accepts the login",
        () -> {
          try (Admin trial = Admin.create(new HashMap<String, Object>(login))) {
            askEachBroker(trial);
            return true;
          } catch (ExecutionException notYet) {
            return false;
          }
        });
    Admin client = Admin.create(new HashMap<String, Object>(login));
    clients.add(client);
    assertDoesNotThrow(() -> askEachBroker(client));
    return client;
  }

  private void askEachBroker(Admin client) throws InterruptedException, ExecutionException {
    client
        .describeConfigs(
            ids.stream()
                .map(id -> new ConfigResource(ConfigResource.Type.BROKER, id.toString()))
                .toList())
        .all()
        .get();
  }

  private void awaitShutOut(Admin client) {
    Await.until(
        "the idle client has no connection",
        () ->
            client.metrics().values().stream()
                .anyMatch(
                    it ->
                        it.metricName().name().equals("connection-count")
                            && (double) it.metricValue() == 0));
    assertInstanceOf(
        SaslAuthenticationException.class,
        assertThrows(ExecutionException.class, () -> askEachBroker(client)).getCause());
  }

  private String gofka(String command) {
    List<String> all = new ArrayList<>(List.of(command.split(" ", -1)));
    all.addAll(
        List.of(
            "--bootstrap",
            address(1),
            "--user",
            "admin",
            "--timeout",
            Long.toString(LIMIT.toSeconds())));
    all.addAll(List.of("--password-file", folder.resolve("secret").toString()));
    CommandLineCalls calls = new CommandLineCalls();
    assertEquals(0, calls.run(all), () -> calls.out + "\n" + calls.err);
    return calls.out.toString();
  }

  private String address(int id) {
    return "127.0.0.1:" + ports.get(id - 1);
  }

  private String api(int id, String path) {
    return "http://127.0.0.1:" + ports.get(id + 5) + "/api/v1" + path;
  }

  private void startAll() throws IOException {
    Files.writeString(folder.resolve("secret"), "secret");
    for (int id : ids) {
      launch(id, FILE);
    }
    ids.forEach(this::awaitApplied);
  }

  private void restart(int id) throws IOException {
    nodes.get(id).terminate();
    nodes.get(id).await(LIMIT);
    nodes.remove(id).close();
    start(id, FILE);
  }

  private void start(int id, String file) throws IOException {
    launch(id, file);
    awaitApplied(id);
  }

  private void awaitApplied(int id) {
    awaitLog(id, ".yaml is applied");
    awaitLog(id, " is ready ");
  }

  private void awaitLog(int id, String words) {
    ForkedProcess node = nodes.get(id);
    Await.until(() -> node.out() + node.err(), () -> node.out().contains(words) || !node.isAlive());
    assertTrue(node.isAlive(), () -> node.out() + node.err());
  }

  private void launch(int id, String file) throws IOException {
    Files.writeString(
        folder.resolve("file-" + id + ".yaml"), file.replace("FOLDER", folder.toString()));
    String yaml =
        """
        server: {id: %2$s, data_dir: %1$s/data-%2$s, cluster_file: %1$s/file-%2$s.yaml, address: 127.0.0.1}
        login.users: {admin: secret}
        http.port: %3$s
        kafka:
          listeners: SASL_PLAINTEXT://%4$s
          authorizer.class.name: StandardAuthorizer
          super.users: User:admin
          delegation.token.secret.key: only-for-this-test
          offsets.topic.num.partitions: 3
        """
            .formatted(folder, id, ports.get(id + 5), address(id));
    List<String> peers =
        ids.stream().map(it -> "gofka-" + it + ": 127.0.0.1:" + ports.get(it + 2)).toList();
    yaml +=
        "server.port: %s\nserver.cluster.peers: {%s}\n"
            .formatted(ports.get(id + 2), String.join(", ", peers));
    Path config = Files.writeString(folder.resolve(id + ".yaml"), yaml);
    nodes.put(
        id,
        ForkedProcess.start(
            Java.command(
                "256m",
                List.of(
                    "-XX:TieredStopAtLevel=1",
                    "-jar",
                    GofkaProcess.jar().toString(),
                    "server",
                    "--config",
                    config.toString()))));
  }
}
