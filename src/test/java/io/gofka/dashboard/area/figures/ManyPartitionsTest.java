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
import io.gofka.support.InLongRuns;
import io.gofka.support.ThreadWork;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.BeforeEach;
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

  /** What a step may allocate. A copy of the section for each partition takes far more. */
  private static final long STEP_BYTES = 10_000_000;

  private PartitionFigures figures = new PartitionFigures();

  private static ClusterImage image(int topics, int partitionsOfTopic) {
    PartitionImage led = new PartitionImage(List.of(SELF, 2), List.of(SELF, 2), SELF, 0, 0);
    PSortedMap<String, TopicImage> byName = TreePMap.empty();
    for (int i = 0; i < topics; i++) {
      String name = "topic-" + i;
      byName =
          byName.plus(
              name,
              new TopicImage(new UUID(7, i), name, Collections.nCopies(partitionsOfTopic, led)));
    }
    return new ClusterImage(
        "many", 0, SELF, TreePMap.empty(), byName, HashTreePMap.empty(), TreePMap.empty());
  }

  /** Returns the most bytes that a step has allocated. */
  private long measureAll(ClusterImage image, long nowMs, ToLongFunction<TopicIdPartition> ends) {
    figures.beginRound();
    LedPartitions led = new LedPartitions(image, SELF, new LogShards(2), figures);
    int found = 0;
    long mostBytes = 0;
    while (led.hasNext()) {
      ThreadWork step = ThreadWork.start();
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
      mostBytes = Math.max(mostBytes, step.allocatedBytes());
    }
    figures.endRound();
    assertEquals(figures.count(), found);
    return mostBytes;
  }

  @BeforeEach
  void loadClasses() {
    measureAll(image(1, 1), 0, partition -> 5);
    measureAll(image(1, 1), 5_000, partition -> 5);
    figures = new PartitionFigures();
  }

  private static void assertShort(long stepBytes) {
    assertTrue(stepBytes < STEP_BYTES, "a step allocates " + stepBytes + " bytes");
  }

  @Test
  void eachStepIsShortAndWhatHasNotChangedIsSkipped() {
    measureThreeTimes(1_000);
  }

  @Test
  void workForAPartitionDoesNotGrowWithTheNumberOfTopics() {
    ThreadWork.assertGrowsLinearly(
        20_000,
        topics -> {
          ClusterImage image = image(topics, 1);
          figures = new PartitionFigures();
          return () -> measureAll(image, 0, partition -> 5);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100_000})
  @InLongRuns
  void soItIsWithOneTopicAndWithManyTopics(int topics) {
    measureThreeTimes(topics);
  }

  @SuppressWarnings("ReferenceEquality") // It counts the parts that are not shared.
  private void measureThreeTimes(int topics) {
    ClusterImage image = image(topics, PARTITIONS / topics);
    assertShort(measureAll(image, 0, partition -> 5));
    assertEquals(PARTITIONS, figures.count());
    var first = figures.section();
    assertShort(measureAll(image, 5_000, partition -> 5));
    assertSame(first, figures.section(), "nothing has changed");
    assertShort(
        measureAll(image, 10_000, partition -> partition.topic().equals("topic-0") ? 6 : 5));
    var last = figures.section();
    assertNotSame(first.get("topic-0"), last.get("topic-0"));
    assertEquals(topics, last.size());
    assertEquals(
        1, last.keySet().stream().filter(topic -> first.get(topic) != last.get(topic)).count());
  }
}
