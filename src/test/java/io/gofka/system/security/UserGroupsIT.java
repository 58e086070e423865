package io.gofka.system.security;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node 1 is controller and broker, node 2 only a broker. A user's password is its name twice. */
@InLongRuns
class UserGroupsIT {
  private static final String DENY_GUESTS =
      "--add --deny-principal Group:guests --operation All --topic cards";

  private final List<Integer> nodePorts = Stream.generate(Ports::free).limit(2).toList();
  private final List<Integer> kafkaPorts = Stream.generate(Ports::free).limit(2).toList();
  private final Map<Integer, ForkedProcess> nodes = new HashMap<>();

  @TempDir Path folder;

  @AfterEach
  void stop() {
    nodes.values().forEach(ForkedProcess::close);
  }

  @Test
  void groupsDecideAtEveryNodeAndOutliveARestart() throws Exception {
    start(1);
    start(2);
    done(1, "admin", "topics create cards --replication-factor 1");
    done(1, "admin", "acls allow * read --topic cards");
    Await.until("ann sees the topic", () -> seesCards(2));
    assertEquals(List.of(), loadedForGroups(1));
    assertEquals(List.of(), loadedForGroups(2));

    kafkaAcls(2, DENY_GUESTS);
    assertTrue(kafkaAcls(2, "--list --principal Group:guests").contains("permissionType=DENY"));
    awaitLog(2, "deny the user groups [guests] apply to nobody");
    done(2, "admin", "user-groups add guests ann");
    assertFalse(seesCards(2));
    Await.until("node 1 hides the topic", () -> !seesCards(1));
    assertFalse(loadedForGroups(1).isEmpty());

    stop(2);
    stop(1);
    start(1);
    start(2);
    assertFalse(seesCards(2));
    kafkaAcls(2, DENY_GUESTS.replace("--add", "--remove --force"));
    assertTrue(seesCards(2));
  }

  private boolean seesCards(int node) throws IOException {
    return done(node, "ann", "topics --names").contains("cards");
  }

  /** Without the messages, which the lists of all APIs and records name. */
  private List<String> loadedForGroups(int node) throws IOException {
    return Files.readString(folder.resolve("loaded-" + node))
        .lines()
        .filter(
            line -> line.matches(".* io\\.gofka\\.\\S*(UserGroup|security\\.group\\.|Explain).*"))
        .filter(line -> !line.contains(" io.gofka.protocol.message."))
        .toList();
  }

  private String done(int node, String user, String command) throws IOException {
    Path password = Files.writeString(folder.resolve("password"), user + user);
    List<String> all = new ArrayList<>(List.of(command.split(" ", -1)));
    all.addAll(List.of("--bootstrap", address(node), "--user", user));
    all.addAll(List.of("--password-file", password.toString()));
    CommandLineCalls calls = new CommandLineCalls();
    assertEquals(0, calls.run(all), () -> calls.out + "\n" + calls.err);
    return calls.out.toString() + calls.err;
  }

  private String kafkaAcls(int node, String arguments) throws IOException {
    Path login =
        Files.writeString(
            folder.resolve("admin.properties"),
            """
            security.protocol=SASL_PLAINTEXT
            sasl.mechanism=PLAIN
            sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule \
            required username="admin" password="adminadmin";
            """);
    List<String> all = new ArrayList<>(List.of(arguments.split(" ", -1)));
    all.addAll(List.of("--bootstrap-server", address(node), "--command-config", login.toString()));
    var result =
        ForkedProcess.run(
            Java.onTestClassPath("256m", "org.apache.kafka.tools.AclCommand", all), LIMIT);
    assertEquals(0, result.exitCode(), result::all);
    return result.out();
  }

  private String address(int node) {
    return "127.0.0.1:" + kafkaPorts.get(node - 1);
  }

  private void start(int id) throws IOException {
    launch(id);
    awaitLog(id, " is ready ");
  }

  private void stop(int id) {
    nodes.get(id).terminate();
    nodes.get(id).await(LIMIT);
    nodes.remove(id).close();
  }

  private void awaitLog(int id, String words) {
    ForkedProcess node = nodes.get(id);
    Await.until(() -> node.out() + node.err(), () -> (node.out() + node.err()).contains(words));
  }

  private void launch(int id) throws IOException {
    String yaml =
        """
        server:
          id: %2$d
          data_dir: %1$s/data-%2$d
          address: 127.0.0.1
          port: %3$d
          roles: %4$s
          cluster.peers: {gofka-1: "127.0.0.1:%5$d"}
        login.users: {admin: adminadmin, ann: annann}
        http.port: 0
        kafka:
          listeners: SASL_PLAINTEXT://%6$s
          authorizer.class.name: StandardAuthorizer
          super.users: User:admin
        """
            .formatted(
                folder,
                id,
                nodePorts.get(id - 1),
                id == 1 ? "broker,controller" : "broker",
                nodePorts.get(0),
                address(id));
    Path file = Files.writeString(folder.resolve(id + ".yaml"), yaml);
    List<String> options =
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-Xlog:class+load:file=" + folder.resolve("loaded-" + id),
            "-jar",
            GofkaProcess.jar().toString(),
            "server",
            "--config",
            file.toString());
    nodes.put(id, ForkedProcess.start(Java.command("192m", options)));
  }
}
