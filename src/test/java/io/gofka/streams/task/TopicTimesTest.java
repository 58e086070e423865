package io.gofka.streams.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Topic;
import io.gofka.common.TopicPartition;
import io.gofka.streams.Streams;
import io.gofka.streams.operator.Times;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TopicTimesTest {
  private static final long DAY_MS = 86_400_000;
  private static final TopicPartition IN = new TopicPartition("in", 0);

  private final TopicTimes times = new TopicTimes();
  private final Map<TopicPartition, InputOffset> committed =
      new HashMap<>(Map.of(IN, new InputOffset(1, DAY_MS, false)));
  private long nowMs;

  @Test
  void timestampCountsAfter150SecondsAndTimeStandsThere() {
    assertEquals(Times.NONE, timeAfter(150));
    assertEquals(DAY_MS, timeAfter(1));
    assertEquals(DAY_MS, timeAfter(3_600));
  }

  @Test
  void timeStaysAtTheHighestTimestampWhileOlderRecordsCome() {
    timeAfter(100);
    committed.put(IN, new InputOffset(2, DAY_MS, false));

    assertEquals(DAY_MS, timeAfter(150));
  }

  @Test
  void timestampAfterAPauseCountsAfter150SecondsToo() {
    timeAfter(600);
    committed.put(IN, new InputOffset(2, DAY_MS + 600_000, false));

    assertEquals(DAY_MS, timeAfter(150));
    assertEquals(DAY_MS + 600_000, timeAfter(1));
  }

  @Test
  void timeThatComesFromNoRecordIsNotFollowed() {
    committed.put(new TopicPartition("in", 1), new InputOffset(0, 9 * DAY_MS, true));

    assertEquals(DAY_MS, timeAfter(200));
  }

  @Test
  void answerThatIsMuchOlderThanTheTimesMovesNoTime() {
    Streams app = Streams.named("app");
    app.stream(Topic.ofStrings("in")).grace(Duration.ZERO).sorted("sorted");
    var task = new OwnedTask(app);
    for (int second = 0; second <= 150; second++) {
      task.pass(1_000);
      task.fetch("in");
    }
    task.task.onTopicTimes(
        new TopicTimes.Snapshot(
            Map.of("in", new TopicTimes.OfTopic(7, 7, 0)), task.now().nowMs() + 60_000));
    task.fetch("in");
    assertEquals(-1, task.timeMs());

    task.pass(60_000);
    task.fetch("in");
    assertEquals(7, task.timeMs());
  }

  @Test
  void liveTopicDoesNotMoveAQuietTopic() {
    committed.put(new TopicPartition("live", 0), new InputOffset(1, 30 * DAY_MS, false));

    assertEquals(DAY_MS, timeAfter(3_600));
  }

  private long timeAfter(int seconds) {
    long timeMs = Times.NONE;
    for (int second = 0; second < seconds; second++) {
      nowMs += 1_000;
      timeMs = times.onOffsets(committed, new Now(nowMs, 30 * DAY_MS + nowMs)).of("in").delayedMs();
    }
    return timeMs;
  }
}
