package io.gofka.system.streams;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.streams.InstanceProcess.topic;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Collections.nCopies;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.EmbeddedNode;
import io.gofka.client.Gofka;
import io.gofka.common.TopicPartition;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.state.StateEntry;
import io.gofka.streams.state.StateFolder;
import io.gofka.streams.state.StateWrite;
import io.gofka.streams.state.Store;
import io.gofka.streams.status.Applications;
import io.gofka.support.Zips;
import io.gofka.system.process.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applications go on with the state that earlier releases have stored.
 *
 * <p>{@code streams.zip} has the data directory of a node of release 0.5.0, and a state folder for
 * each of four {@link StoredShop}s. Releases 0.2.0 to 0.4.0 have run {@code v020} to {@code v040},
 * and 0.3.0 has also run {@code doubted}. Each has read a brand, an item, three orders and an
 * event. Release 0.5.0 has then given {@code doubted} heartbeats, and has stored a doubt about
 * them.
 */
class StoredStateIT {
  private static final long MEMORY_BYTES = 16 << 20;

  /** A row that is in no changelog, and so is lost if the folder's state is restored. */
  private static final StateEntry ONLY_IN_FOLDER =
      new StateEntry(new Bytes("only in the folder".getBytes(UTF_8)), new byte[] {1});

  @TempDir Path directory;
  private EmbeddedNode node;
  private Gofka kafka;

  @BeforeEach
  void startNode() throws Exception {
    Zips.unpack(Path.of("src/test/resources/data/streams.zip"), directory);
    node =
        EmbeddedNode.start(
            Map.of(
                "server.node_id", "one",
                "server.data_dir", directory.resolve("node").toString(),
                "http.port", "-1",
                "kafka.listeners", "PLAINTEXT://127.0.0.1:0",
                "kafka.offsets.retention.minutes", "52560000",
                "kafka.group.initial.rebalance.delay.ms", "0"));
    kafka = Gofka.connect(node.bootstrapServers());
  }

  @AfterEach
  void stopNode() {
    kafka.close();
    node.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"v020", "v030", "v040"})
  void stateIsRestoredFromTheChangelogs(String name) {
    var shop = new StoredShop(kafka, name);

    assertGoesOn(shop, shop.describe().on(kafka).start());
  }

  @ParameterizedTest
  @ValueSource(strings = {"v020", "v030", "v040"})
  void stateFolderIsKept(String name) {
    var shop = new StoredShop(kafka, name);
    var brands = new TopicPartition("%s.%1$s-brands.changelog".formatted(name), 0);
    withStore(name, store -> renewCheckpoints(store, brands));

    assertGoesOn(shop, startInFolder(name, shop.describe()));
    withStore(
        name,
        store ->
            assertArrayEquals(
                ONLY_IN_FOLDER.value(), store.state(brands).get(ONLY_IN_FOLDER.key())));
  }

  @Test
  void applicationWithADoubtStopsUntilTheDoubtIsAnswered() {
    var shop = new StoredShop(kafka, "doubted");
    RunningStreams unanswered = startInFolder(shop.name(), shop.describe());
    shop.sendHeartbeats();
    Await.until("the instance stops", () -> unanswered.status().failure().isPresent());
    String cause = unanswered.status().failure().orElseThrow().getMessage();
    assertTrue(cause.contains("GOFKA_STREAMS_TRUST_PARTITIONING=doubted-events "), cause);

    Streams answered = shop.describe().trustPartitioning(topic(shop.name(), "events"));
    assertGoesOn(shop, startInFolder(shop.name(), answered));
  }

  private RunningStreams startInFolder(String name, Streams app) {
    return app.on(kafka).stateIn(directory.resolve(name), MEMORY_BYTES).start();
  }

  /** Each result needs stored state: of a processor, a table, a foreign key, or a window. */
  private static void assertGoesOn(StoredShop shop, RunningStreams running) {
    try (running) {
      shop.send("events", "key", "", 3);
      assertValues(List.of("1", "2"), shop, "numbered", running);
      shop.send("orders", "order", "pen none", 3);
      assertValues(nCopies(4, "Steady"), shop, "sold", running);
      shop.send("brands", "steady", "Renamed", 4);
      assertValues(List.of("Steady", "Renamed"), shop, "labels", running);
      shop.send("orders", "order", "pen none", 120);
      assertValues(List.of("4"), shop, "hours", running);
    }
  }

  private static void assertValues(
      List<String> expected, StoredShop shop, String topic, RunningStreams running) {
    Await.until(
        () -> topic + " has " + expected + "\n" + running.status(),
        () -> {
          assertEquals(Optional.empty(), running.status().failure());
          return shop.values(topic).size() >= expected.size();
        });
    assertEquals(expected, shop.values(topic));
  }

  /** An instance would restore a folder that is more than 12 hours old. */
  private static void renewCheckpoints(Store store, TopicPartition marked) {
    for (var stored : store.checkpoints().entrySet()) {
      Checkpoint old = stored.getValue();
      store.write(
          List.of(
              new StateWrite(
                  stored.getKey(),
                  stored.getKey().equals(marked) ? List.of(ONLY_IN_FOLDER) : List.of(),
                  new Checkpoint(old.topicId(), old.offset(), System.currentTimeMillis()))));
    }
  }

  private void withStore(String name, Consumer<Store> action) {
    UUID identity =
        new Applications(kafka)
            .read(name)
            .await()
            .atMost(LIMIT)
            .orElseThrow()
            .identity()
            .orElseThrow();
    try (StateFolder folder = StateFolder.open(directory.resolve(name), name, new UUID(0, 0))) {
      action.accept(folder.store(identity, MEMORY_BYTES));
    }
  }
}
