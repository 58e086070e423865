package io.gofka.dashboard.area.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.MeasurePartitions;
import io.gofka.log.message.MeasurePartitions.Measured;
import io.gofka.log.replica.LeaderReplica.FollowerState;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.support.Amount;
import io.gofka.support.InLongRuns;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcollections.HashTreePMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** A broker with 100,000 partitions, in few topics or in many. */
class ManyPartitionsTest {
  private static final int PARTITIONS = 100_000;
  private static final int SELF = 1;

  /**
   * Processor time that almost every step takes at most. Only the long run has the processors for
   * itself.
   */
  private static final long STEP_NANOS = Amount.of(25_000_000, 5_000_000);

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final PartitionFigures figures = new PartitionFigures();

  /** The least of all rounds for each step: other programs on the machine make some slower. */
  private final List<Long> stepNanos = new ArrayList<>();

  private static ClusterImage image(int topics) {
    PartitionImage led = new PartitionImage(List.of(SELF, 2), List.of(SELF, 2), SELF, 0, 0);
    PSortedMap<String, TopicImage> byName = TreePMap.empty();
    for (int i = 0; i < topics; i++) {
      String name = "topic-" + i;
      byName =
          byName.plus(
              name,
              new TopicImage(new UUID(7, i), name, Collections.nCopies(PARTITIONS / topics, led)));
    }
    return new ClusterImage(
        "many", 0, SELF, TreePMap.empty(), byName, HashTreePMap.empty(), TreePMap.empty());
  }

  private void measureAll(ClusterImage image, long nowMs, ToLongFunction<TopicIdPartition> ends) {
    figures.beginRound();
    LedPartitions led = new LedPartitions(image, SELF, new LogShards(2), figures);
    int found = 0;
    for (int step = 0; led.hasNext(); step++) {
      long beginNanos = THREADS.getCurrentThreadCpuTime();
      for (List<TopicIdPartition> ofShard : led.next(MeasurePartitions.MAX).values()) {
        assertTrue(ofShard.size() <= MeasurePartitions.MAX);
        found += ofShard.size();
        for (TopicIdPartition partition : ofShard) {
          long end = ends.applyAsLong(partition);
          List<FollowerState> followers = List.of(new FollowerState(2, end, true, true));
          figures.measured(
              new Measured(partition, 0, end, end, end * 10, end * 10, followers), nowMs);
        }
      }
      long nanos = THREADS.getCurrentThreadCpuTime() - beginNanos;
      if (step == stepNanos.size()) {
        stepNanos.add(nanos);
      } else {
        stepNanos.set(step, Math.min(nanos, stepNanos.get(step)));
      }
    }
    figures.endRound();
    assertEquals(PARTITIONS, found);
  }

  @Test
  void eachStepIsShortAndWhatHasNotChangedIsSkipped() {
    measureThreeTimes(1_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100_000})
  @InLongRuns
  void soItIsWithOneTopicAndWithManyTopics(int topics) {
    measureThreeTimes(topics);
  }

  private void measureThreeTimes(int topics) {
    ClusterImage image = image(topics);
    measureAll(image, 0, partition -> 5);
    assertEquals(PARTITIONS, figures.count());
    var first = figures.section();
    measureAll(image, 5_000, partition -> 5);
    assertSame(first, figures.section(), "nothing has changed");
    measureAll(image, 10_000, partition -> partition.topic().equals("topic-0") ? 6 : 5);
    var last = figures.section();
    assertNotSame(first.get("topic-0"), last.get("topic-0"));
    assertEquals(topics, last.size());
    assertEquals(
        1, last.keySet().stream().filter(topic -> first.get(topic) != last.get(topic)).count());
    Collections.sort(stepNanos);
    long usual = stepNanos.get(stepNanos.size() * 9 / 10);
    assertTrue(usual < STEP_NANOS, "a step takes " + usual / 1_000 + " µs");
  }
}
