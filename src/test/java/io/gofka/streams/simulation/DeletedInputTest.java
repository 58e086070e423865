package io.gofka.streams.simulation;

import static io.gofka.simulation.World.SECONDS;
import static io.gofka.streams.Aggregate.count;
import static io.gofka.streams.Windows.tumbling;
import static io.gofka.streams.simulation.Scene.OUT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.common.TopicPartition;
import io.gofka.simulation.QuietLogs;
import io.gofka.streams.Streams;
import io.gofka.streams.state.HeapStore;
import io.gofka.streams.status.LastStop;
import io.gofka.streams.status.StatusReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Input that is deleted before the application has read it. */
@ExtendWith(QuietLogs.class)
class DeletedInputTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");

  private final Scene scene = new Scene(0, 3, IN);
  private final Streams app = Streams.named(Shop.NAME);

  private static void countByValue(Streams app) {
    app.stream(IN)
        .keyBy("by-value", value -> value, Codec.string())
        .aggregate("n", count())
        .changes()
        .map(change -> change.key() + change.after())
        .to(OUT);
  }

  private void send(int partition, String... values) {
    List.of(values).forEach(value -> scene.send(IN.record(value, value).partition(partition)));
  }

  private void runAndClose(Streams version) {
    scene.start(version);
    scene.pass(10);
    scene.assertRuns();
    scene.closeAll();
  }

  private void resetToEarliest(String topic, int partition) {
    var input = new TopicPartition(topic, partition);
    scene.cluster.offsets().reset(input, scene.cluster.log(input).ends().logStartOffset());
  }

  @Test
  void instanceStopsUntilTheOffsetsAreResetAndThenGoesOnWithItsState() {
    countByValue(app);
    IntStream.range(0, 3).forEach(partition -> send(partition, "a"));
    runAndClose(app);
    send(0, "a", "a");
    send(2, "a");
    scene.log(IN, 0).deleteBefore(2);
    scene.log(IN, 2).deleteBefore(2);

    for (int start = 0; start < 2; start++) {
      scene.start(app);
      scene.pass(10);
      scene.assertAllStop("gofka groups reset shop --topic in --partition 0,2 --to +0");
      assertEquals(scene.failures(), storedCause().stream().toList());
      scene.closeAll();
    }
    assertEquals(List.of("a1", "a2", "a3"), scene.output);

    resetToEarliest("in", 0);
    resetToEarliest("in", 2);
    runAndClose(app);
    assertEquals(List.of("a1", "a2", "a3", "a4"), scene.output);
    assertEquals(Optional.empty(), storedCause());
  }

  @Test
  void runningInstanceStopsWhenRetentionOvertakesIt() {
    app.stream(IN).to(OUT);
    Scene.Started instance = scene.start(app);
    send(1, "a", "b");
    instance.process().cutOff(SimulatedProcess.Peer.LOGS, 8 * SECONDS);
    send(1, "c", "d");
    scene.log(IN, 1).deleteBefore(3);
    scene.pass(20);

    scene.assertAllStop("The offsets 2 to 2 of in-1 were deleted");
    assertEquals(List.of("a", "b"), scene.output);
  }

  @Test
  void resetForgetsTheInputsTimeButOpensNoClosedWindow() {
    var windows =
        app.stream(IN)
            .grace(Duration.ZERO)
            .aggregate("n", tumbling(Duration.ofMinutes(1)), count());
    windows.results().map(window -> window.start().getEpochSecond() + ":" + window.value()).to(OUT);
    windows.late().map(value -> "late").to(OUT);
    sendAtSeconds(10, 70);
    runAndClose(app);
    sendAtSeconds(80, 20, 90, 130);
    scene.log(IN, 1).deleteBefore(3);

    resetToEarliest("in", 1);
    runAndClose(app);
    assertEquals(List.of("0:1", "late", "60:2"), scene.output);
  }

  private void sendAtSeconds(int... seconds) {
    for (int second : seconds) {
      scene.append(IN.record("a", "").partition(1).timestamp(Instant.ofEpochSecond(second)));
    }
  }

  @Test
  void gapInARepartitionTopicStopsTheInstanceToo() {
    app.partitions("by-value", 1);
    countByValue(app);
    send(0, "a");
    runAndClose(app);
    var moved = new TopicPartition("shop.by-value.repartition", 0);
    scene.append(Topic.ofStrings(moved.topic()).record("a", "lost").partition(0));
    scene.cluster.log(moved).deleteBefore(scene.cluster.log(moved).ends().highWatermark());

    scene.start(app);
    scene.pass(10);
    scene.assertAllStop("--topic shop.by-value.repartition --partition 0 --to +0");
    scene.closeAll();

    resetToEarliest(moved.topic(), 0);
    send(0, "a");
    runAndClose(app);
    assertEquals(List.of("a1", "a2"), scene.output);
  }

  @Test
  void newApplicationBeginsWhereTheLogBeginsAndReadRecordsMayBeDeleted() {
    app.stream(IN).to(OUT);
    send(0, "a", "b");
    scene.log(IN, 0).deleteBefore(1);
    runAndClose(app);
    scene.log(IN, 0).deleteBefore(2);
    send(0, "c");
    runAndClose(app);

    assertEquals(List.of("b", "c"), scene.output);
  }

  @Test
  void tableThatTakesThePlaceOfAStreamNeedsNoneOfItsOffsets() {
    app.stream(IN).filter(value -> false).to(OUT);
    runAndClose(app);
    send(1, "b", "a");
    scene.log(IN, 1).deleteBefore(1);
    Streams next = Streams.named(Shop.NAME);
    next.table(IN).to(OUT);
    runAndClose(next);

    assertEquals(List.of("a"), scene.output);
  }

  @Test
  void inputThatEndsBeforeItsOffsetNamesTheCommand() {
    app.stream(IN).to(OUT);
    send(1, "a");
    runAndClose(app);
    scene.log(IN, 1).beginAnew();
    scene.start(app);
    scene.pass(10);

    scene.assertAllStop("gofka groups reset shop --topic in --partition 1 --to POSITION");
  }

  @Test
  void changelogWithoutItsFirstRecordsStopsOnlyAnInstanceThatNeedsThem() {
    countByValue(app.partitions("by-value", 1));
    var folder = new HeapStore();
    scene.start(app, folder);
    send(0, "a", "a", "a", "b");
    scene.closeAll();
    SimulatedLog changelog = scene.log(Topic.ofStrings("shop.n.changelog"), 0);
    changelog.deleteBefore(changelog.ends().highWatermark() - 2);
    scene.output.clear();
    scene.start(app, folder);
    send(0, "b");
    scene.pass(10);
    scene.assertRuns();
    scene.closeAll();

    send(0, "a", "b");
    scene.start(app);
    scene.pass(10);
    scene.assertAllStop("acceptLostState(\"shop.n.changelog\")");
    scene.closeAll();
    assertEquals(List.of("b2"), scene.output);

    scene.mayHaveLostState = Set.of("shop.n.changelog");
    runAndClose(app);

    assertEquals(List.of("b2", "a1", "b3"), scene.output);
  }

  private Optional<String> storedCause() {
    var reader = new StatusReader(Shop.NAME);
    SimulatedLog status = scene.log(Topic.ofStrings("shop.streams"), 0);
    status
        .history(0, status.ends().highWatermark())
        .forEach(record -> reader.add(record.key(), record.value()));
    return reader.application().lastStop().map(LastStop::cause);
  }
}
