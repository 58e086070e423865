package io.gofka.streams.simulation;

import static io.gofka.simulation.World.SECONDS;
import static io.gofka.streams.simulation.Scene.OUT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.simulation.QuietLogs;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An input table whose topic is compacted while the application doesn't read it. */
@ExtendWith(QuietLogs.class)
class MissedTombstonesTest {
  private static final Topic<String, String> WRITTEN = Topic.ofStrings("rows");

  /** Its keys are stored with other bytes than the producer writes. */
  private static final Topic<String, String> ROWS =
      Topic.of("rows", Codec.string().map(key -> key.replace("id:", ""), id -> id), Codec.string());

  private static final String STOP = "deleted rows: 1 in all, with keys such as [gone]";

  private final Scene scene = new Scene(0, 1);
  private final Streams app = Streams.named(Shop.NAME);
  private String policy = "compact";

  private Scene.Started startWithRows(Table<String, String> rows) {
    scene.cluster.create(
        ROWS.name(), 1, Map.of("cleanup.policy", policy, "delete.retention.ms", "200000"));
    rows.changes().map(change -> change.key() + "=" + change.after()).to(OUT);
    IntStream.range(0, 1_100).forEach(number -> write("b" + number, "more than a page of a scan"));
    List.of("a", "gone").forEach(key -> write(key, "old"));
    Scene.Started instance = scene.start(app);
    scene.pass(20);
    scene.output.clear();
    return instance;
  }

  private void write(String key, String value) {
    scene.append(WRITTEN.record("id:" + key, value).partition(0));
  }

  private void deleteRow() {
    scene.append(WRITTEN.tombstone("id:gone").partition(0));
  }

  private void outlastTombstones() {
    scene.pass(201);
    scene.cluster.clean();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void instanceStopsAtItsStartUntilTheTombstoneIsWrittenAgain(boolean rowsExpire) {
    startWithRows(rowsExpire ? app.table(ROWS, Duration.ofDays(1)) : app.table(ROWS));
    scene.closeAll();
    deleteRow();
    write("a", "new");
    outlastTombstones();
    scene.start(app);
    scene.pass(10);
    scene.assertAllStop(STOP);
    assertEquals(List.of(), scene.output);
    scene.closeAll();

    deleteRow();
    scene.start(app);
    scene.pass(10);
    scene.assertRuns();
    assertEquals(List.of("a=new", "gone=null"), scene.output);
  }

  @Test
  void runningInstanceStopsAfterAnOutageThatTheTombstoneDoesNotOutlast() {
    startWithRows(app.table(ROWS)).process().cutOff(SimulatedProcess.Peer.LOGS, 210 * SECONDS);
    scene.pass(2);
    deleteRow();
    write("a", "new");
    outlastTombstones();
    scene.pass(30);

    scene.assertAllStop(STOP);
    assertEquals(List.of(), scene.output);
  }

  @Test
  void instanceGoesOnIfCompactionHasRemovedNothingThatTheTableNeeds() {
    Table<String, String> rows = app.table(ROWS);
    startWithRows(rows);
    scene.closeAll();
    write("a", "replaced");
    write("a", "new");
    write("never read", "new");
    scene.append(WRITTEN.tombstone("id:never read").partition(0));
    outlastTombstones();
    Scene.Started instance = scene.start(app);
    scene.pass(10);

    scene.assertRuns();
    assertEquals(List.of("a=new"), scene.output);
    assertEquals(Optional.of("old"), scene.answer(instance.running().get(rows, "gone")));
  }

  @Test
  void instanceStopsAlsoIfThePolicyIncludesDelete() {
    policy = "compact,delete";

    instanceStopsAtItsStartUntilTheTombstoneIsWrittenAgain(false);
  }

  @Test
  void rowsThatRetentionHasRemovedDoNotCountAsDeleted() {
    policy = "compact,delete";
    startWithRows(app.table(ROWS));

    scene.closeAll();

    write("b0", "replaced");
    write("b0", "new");
    outlastTombstones();
    scene.log(ROWS, 0).deleteBefore(500);
    scene.start(app);
    scene.pass(10);

    scene.assertRuns();
  }
}
