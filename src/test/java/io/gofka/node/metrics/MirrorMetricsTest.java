package io.gofka.node.metrics;

import static io.gofka.mirror.status.DescribedMirrors.mirror;
import static io.gofka.mirror.status.DescribedMirrors.partition;
import static io.gofka.mirror.status.DescribedMirrors.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MirrorMetricsTest {
  static final String EXAMPLE =
      MirrorMetrics.text(
          List.of(
              mirror(
                  topic("orders", 3, partition(0, 5, 1_500), partition(2, 2, 100)),
                  topic("unanswered", 1, partition(0, -1, -1)).storedCompleteAgeMs(60_000),
                  topic("elsewhere", 1),
                  topic("gone", 1, partition(0, 9, 9)).state(State.STOPPED.code()))));

  @Test
  void leaderThatNeverHadAnAnswerReportsSecondsButNoOffsets() {
    assertEquals(
        List.of(
            "gofka_mirror_lag_offsets{mirror=\"old\",topic=\"orders\"} 7",
            "gofka_mirror_lag_seconds{mirror=\"old\",topic=\"unanswered\"} 60",
            "gofka_mirror_lag_seconds{mirror=\"old\",topic=\"orders\"} 1.5",
            "gofka_mirror_stopped_topics{mirror=\"old\"} 1",
            "gofka_metrics_omitted_mirror_lags 0"),
        EXAMPLE.lines().filter(line -> !line.startsWith("#")).toList());
  }

  @Test
  void smallestLagsAreLeftOutAndCounted() {
    var topics =
        IntStream.rangeClosed(0, MirrorMetrics.MAX_TOPICS)
            .mapToObj(i -> topic("t" + i, 1, partition(0, 1, i)));
    String text = MirrorMetrics.text(List.of(mirror(topics.toArray(DescribedMirrorTopic[]::new))));
    assertFalse(text.contains("\"t0\""));
    assertTrue(text.contains("\"t1\"") && text.endsWith("omitted_mirror_lags 1\n"));
  }
}
