package io.gofka.cli.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.common.tls.LogLines;
import io.gofka.metadata.raft.shell.RaftShell;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@InCi
class RejoinQuorumTest {
  private static final Map<String, String> MANY_SNAPSHOTS =
      Map.of("kafka.metadata.log.max.record.bytes.between.snapshots", "1");

  @TempDir Path folder;

  private final List<TestNode> nodes = new ArrayList<>();

  @AfterEach
  void stop() {
    TestNode.closeAll(nodes);
  }

  private void start(int size, Map<String, String> settings) throws IOException {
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
      nodes.add(new TestNode().withYaml(yaml).with(settings));
    }
    TestNode.startAll(nodes);
  }

  private Path data(int id) {
    return folder.resolve("data" + id);
  }

  private Optional<Path> metadataFile(int id, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(data(id).resolve("metadata"))) {
      return files.filter(it -> it.toString().endsWith(suffix)).max(Path::compareTo);
    }
  }

  private void damage(int id, String suffix) throws IOException {
    Path file = metadataFile(id, suffix).orElseThrow();
    byte[] content = Files.readAllBytes(file);
    content[20] ^= 1;
    Files.write(file, content);
  }

  private String rejoin(int id, int expectedExitCode) {
    return metadata(expectedExitCode, "rejoin", "--json", "--config", path(id + ".yaml"));
  }

  private String path(String file) {
    return folder.resolve(file).toString();
  }

  private static String metadata(int expectedExitCode, String... arguments) {
    var calls = new CommandLineCalls();
    int exitCode = calls.run(Stream.concat(Stream.of("metadata"), Stream.of(arguments)).toList());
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
  @ValueSource(strings = {".entries", ".snapshot", "identity"})
  @InLongRuns
  void commandThatTheErrorNamesGivesTheControllerItsMetadataAndANewVote(String damagedFile)
      throws Exception {
    start(3, damagedFile.equals(".snapshot") ? MANY_SNAPSHOTS : Map.of());
    TestNode third = nodes.get(2);
    createTopic(third, "before", 3);
    Uuid oldDirectory = directoryOfVoter(3).orElseThrow();
    Await.until("the file exists", () -> metadataFile(3, damagedFile).isPresent());
    third.stop();
    assertTrue(rejoin(3, 1).contains("has no damaged metadata"));
    damage(3, damagedFile);
    String refusal = third.refusedStart();
    assertTrue(refusal.contains("'gofka metadata rejoin'"), refusal);

    Path kept = Path.of(new JsonObject(rejoin(3, 0)).getString("kept"));
    try (var log = new LogLines(RaftShell.class)) {
      third.start();

      Await.until("the renewal", () -> !Files.exists(data(3).resolve("metadata/vote-renewal")));
      assertEquals(0, log.count("remove-controller"), "advice to renew the vote by hand");
    }
    assertNotEquals(oldDirectory, directoryOfVoter(3).orElseThrow());
    assertTrue(Files.exists(kept.resolve("vote")));
    nodes.get(0).stop();
    createTopic(third, "after", 1);
    assertTrue(third.admin().listTopics().names().get().contains("before"));
  }

  @Test
  void onlyControllerIsRecoveredAsItsErrorSays() throws Exception {
    start(1, Map.of());
    TestNode node = nodes.get(0);
    createTopic(node, "before", 1);
    node.producer(Map.of()).send(new ProducerRecord<>("before", "kept")).get();
    metadata(0, "export", path("export"), "-b", node.address());
    node.stop();
    damage(1, ".entries");

    for (String refusal : List.of(node.refusedStart(), rejoin(1, 1))) {
      assertTrue(
          refusal.contains("Restore a cold copy, or move the directory 'metadata' away"), refusal);
      assertTrue(refusal.contains("If controllers were added"), refusal);
    }
    assertTrue(Files.exists(data(1).resolve("metadata/vote")));

    Files.move(data(1).resolve("metadata"), folder.resolve("damaged"));
    metadata(0, "inspect", path("inspection"), "--config", path("1.yaml"));
    metadata(0, "plan", path("inspection"), path("export"), "--out", path("plan"));
    metadata(0, "recover", path("plan"), "--yes", "--config", path("1.yaml"));
    node.start();
    assertEquals(
        1, node.producer(Map.of()).send(new ProducerRecord<>("before", "next")).get().offset());
  }
}
