package io.gofka.streams.simulation;

import static io.gofka.simulation.World.SECONDS;
import static io.gofka.streams.simulation.Scene.OUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.client.Topic;
import io.gofka.simulation.QuietLogs;
import io.gofka.streams.GlobalTable;
import io.gofka.streams.Streams;
import io.gofka.streams.state.HeapStore;
import io.gofka.streams.state.Store;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A global table whose topic loses rows without showing the instance their tombstones. */
@ExtendWith(QuietLogs.class)
class ReplacedGlobalTableTest {
  private static final Topic<String, String> NAMES = Topic.ofStrings("names");
  private static final Topic<String, String> VISITS = Topic.ofStrings("visits");

  private final Scene scene = new Scene(0, 1, VISITS);
  private final Streams app = Streams.named(Shop.NAME);
  private final Store folder = new HeapStore();
  private final GlobalTable<String, String> names = app.globalTable(NAMES);
  private Scene.Started instance;

  @BeforeEach
  void startWithThreeRows() {
    scene.cluster.create(
        NAMES.name(), 2, Map.of("cleanup.policy", "compact", "delete.retention.ms", "200000"));
    scene.append(NAMES.record("a", "old").partition(0));
    scene.append(NAMES.record("gone", "old").partition(0));
    scene.append(NAMES.record("b", "kept").partition(1));
    app.stream(VISITS).leftJoin(names, id -> id, (id, name) -> id + " is " + name).to(OUT);
    instance = scene.start(app, folder);
    scene.pass(5);
  }

  private void visit(String... ids) {
    List.of(ids).forEach(id -> scene.append(VISITS.record(id, id).partition(0)));
    scene.pass(5);
  }

  private void assertOnlyTheDeletedRowIsGone(String nameOfA) {
    visit("a", "b", "gone");
    assertEquals(List.of("a is " + nameOfA, "b is kept", "gone is null"), scene.output);
    assertEquals(Optional.empty(), scene.answer(instance.running().get(names, "gone")));
    scene.assertRuns();
  }

  private void deleteRowAndCleanItsTombstone() {
    scene.append(NAMES.tombstone("gone").partition(0));
    scene.pass(201);
    scene.cluster.clean();
  }

  @Test
  void isLoadedAgainEvenIfItIsLongerThanBefore() {
    scene.log(NAMES, 0).beginAnew();
    List.of("x", "y", "new").forEach(name -> scene.append(NAMES.record("a", name).partition(0)));
    scene.pass(5);

    assertOnlyTheDeletedRowIsGone("new");
  }

  @Test
  void tasksAndQueriesWaitWhileItIsLoadedAgain() {
    scene.log(NAMES, 0).beginAnew();
    scene.append(NAMES.record("a", "new").partition(0));
    scene.log(NAMES, 1).loseLeader(20 * SECONDS);
    scene.pass(5);
    var answer = instance.running().get(names, "b").subscribeAsCompletionStage();
    visit("b");
    assertEquals(List.of(), scene.output);
    assertFalse(answer.isDone());

    scene.pass(20);
    assertEquals(List.of("b is kept"), scene.output);
    assertEquals(Optional.of("kept"), answer.getNow(Optional.empty()));
  }

  @Test
  void isLoadedAgainAfterAnOutageThatTombstonesDoNotOutlast() {
    instance.process().cutOff(SimulatedProcess.Peer.LOGS, 210 * SECONDS);
    scene.pass(2);
    deleteRowAndCleanItsTombstone();
    scene.pass(20);

    assertOnlyTheDeletedRowIsGone("old");
  }

  @Test
  void storedCopyThatIsOlderThanTheTombstonesIsNotUsed() {
    scene.closeAll();
    deleteRowAndCleanItsTombstone();
    instance = scene.start(app, folder);

    assertOnlyTheDeletedRowIsGone("old");
  }
}
