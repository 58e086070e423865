package io.gofka.streams.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Topic;
import io.gofka.common.TopicPartition;
import io.gofka.streams.Streams;
import io.gofka.streams.operator.Times;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TopicClocksTest {
  private static final long DAY_MS = 86_400_000;
  private static final TopicPartition IN = new TopicPartition("in", 0);

  private final TopicClocks clocks = new TopicClocks(Set.of("untimed"));
  private final Map<TopicPartition, InputOffset> committed =
      new HashMap<>(Map.of(IN, new InputOffset(1, DAY_MS, false)));
  private long nowMs;

  @Test
  void timestampCountsAfter150SecondsAndTimeRunsOnFromIt() {
    assertEquals(Times.NONE, timeAfter(150));
    assertEquals(DAY_MS, timeAfter(1));
    assertEquals(DAY_MS + 7_000, timeAfter(7));
  }

  @Test
  void timeStaysAtTheHighestTimestampWhileOlderRecordsCome() {
    timeAfter(100);
    committed.put(IN, new InputOffset(2, DAY_MS, false));

    assertEquals(DAY_MS, timeAfter(150));
  }

  @Test
  void instanceThatHasMissedATimestampLearnsItFromAQuietPartition() {
    timeAfter(200);
    nowMs += 600_000;
    committed.put(IN, new InputOffset(2, 9 * DAY_MS, true));

    assertEquals(9 * DAY_MS, timeAfter(1));
  }

  @Test
  void answerThatIsMuchOlderThanTheClocksMovesNoTime() {
    Streams app = Streams.named("app");
    app.stream(Topic.ofStrings("in")).grace(Duration.ZERO).sorted("sorted");
    var task = new OwnedTask(app);
    for (int second = 0; second <= 150; second++) {
      task.pass(1_000);
      task.fetch("in");
    }
    task.task.onClocks(new TopicClocks.Snapshot(Map.of("in", 7L), 0, task.now().nowMs() + 60_000));
    task.fetch("in");
    assertEquals(-1, task.timeMs());

    task.pass(60_000);
    task.fetch("in");
    assertEquals(7, task.timeMs());
  }

  @Test
  void liveTopicThatLeadsOnlyToOutputsDoesNotMoveAQuietTopic() {
    committed.put(new TopicPartition("untimed", 0), new InputOffset(1, 30 * DAY_MS, false));

    assertEquals(DAY_MS + 49_000, timeAfter(200));
  }

  private long timeAfter(int seconds) {
    long timeMs = Times.NONE;
    for (int second = 0; second < seconds; second++) {
      nowMs += 1_000;
      timeMs = clocks.onOffsets(committed, new Now(nowMs, 30 * DAY_MS + nowMs)).timeMs("in");
    }
    return timeMs;
  }
}
