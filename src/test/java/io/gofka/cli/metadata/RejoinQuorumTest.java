package io.gofka.cli.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@InCi
class RejoinQuorumTest {
  @TempDir Path folder;

  private final List<TestNode> nodes = new ArrayList<>();

  @AfterEach
  void stop() {
    TestNode.closeAll(nodes);
  }

  private void start(int size) throws IOException {
    List<String> peers = new ArrayList<>();
    List<Integer> ports = Stream.generate(Ports::free).limit(size).toList();
    for (int id = 1; id <= size; id++) {
      peers.add("n" + id + "=127.0.0.1:" + ports.get(id - 1));
    }
    for (int id = 1; id <= size; id++) {
      String yaml =
          """
          server.node_id: n%s
          server.id: %s
          server.address: 127.0.0.1
          server.port: %s
          server.cluster.peers: '%s'
          server.data_dir: '%s'
          """
              .formatted(id, id, ports.get(id - 1), String.join(",", peers), data(id));
      Files.writeString(folder.resolve(id + ".yaml"), yaml);
      nodes.add(new TestNode().withYaml(yaml));
    }
    TestNode.startAll(nodes);
  }

  private Path data(int id) {
    return folder.resolve("data" + id);
  }

  private void damage(int id, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(data(id).resolve("metadata"))) {
      Path file = files.filter(it -> it.toString().endsWith(suffix)).findFirst().orElseThrow();
      byte[] content = Files.readAllBytes(file);
      content[20] ^= 1;
      Files.write(file, content);
    }
  }

  private String rejoin(int id, int expectedExitCode) {
    var calls = new CommandLineCalls();
    String config = folder.resolve(id + ".yaml").toString();
    int exitCode = calls.run(List.of("metadata", "rejoin", "--json", "--config", config));
    String output = calls.out.toString() + calls.err;
    assertEquals(expectedExitCode, exitCode, output);
    return output;
  }

  private Optional<Uuid> directoryOfVoter(int id) throws Exception {
    return nodes.get(0).admin().describeMetadataQuorum().quorumInfo().get().voters().stream()
        .filter(voter -> voter.replicaId() == id)
        .map(ReplicaState::replicaDirectoryId)
        .findFirst();
  }

  private void createTopic(TestNode at, String name, int replicas) throws Exception {
    at.admin().createTopics(List.of(new NewTopic(name, 1, (short) replicas))).all().get();
  }

  @ParameterizedTest
  @ValueSource(strings = {".entries", "identity"})
  void commandThatTheErrorNamesGivesTheControllerItsMetadataAndANewVote(String damagedFile)
      throws Exception {
    start(3);
    TestNode third = nodes.get(2);
    createTopic(third, "before", 3);
    Uuid oldDirectory = directoryOfVoter(3).orElseThrow();
    third.stop();
    assertTrue(rejoin(3, 1).contains("has no damaged metadata"));
    damage(3, damagedFile);
    String refusal = third.refusedStart();
    assertTrue(refusal.contains("'gofka metadata rejoin'"), refusal);

    Path kept = Path.of(new JsonObject(rejoin(3, 0)).getString("kept"));
    third.start();

    Await.until("the renewal", () -> !Files.exists(data(3).resolve("metadata/vote-renewal")));
    assertNotEquals(oldDirectory, directoryOfVoter(3).orElseThrow());
    assertTrue(Files.exists(kept.resolve("vote")));
    nodes.get(0).stop();
    createTopic(third, "after", 1);
    assertTrue(third.admin().listTopics().names().get().contains("before"));
  }

  @Test
  void onlyControllerIsSentToItsBackup() throws Exception {
    start(1);
    nodes.get(0).stop();
    damage(1, ".entries");

    String refusal = nodes.get(0).refusedStart();
    assertFalse(refusal.contains("rejoin"), refusal);
    assertTrue(refusal.contains("Restore a backup"), refusal);
    assertTrue(rejoin(1, 1).contains("Restore a backup"));
    assertTrue(Files.exists(data(1).resolve("metadata/vote")));
  }
}
