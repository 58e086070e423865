package io.gofka.log.shard.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.Form;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadResult;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A reader that is far behind isn't made to wait for bytes that its answer has no room for. */
class MinimumBytesTest {
  /** Makes batches of nearly 1000 bytes: the key has the value in it once more. */
  private static final int VALUE_BYTES = 460;

  private static final int PLENTY = 1 << 20;

  private final ShardFixture fixture = new ShardFixture(new MemoryDisk());
  private final TopicImage topic = ShardFixture.topic("topic", 2);
  private final TopicIdPartition first = topic.partition(0);
  private final TopicIdPartition second = topic.partition(1);

  @BeforeEach
  void start() throws IOException {
    fixture.start();
  }

  private void append(TopicIdPartition partition, int batches) {
    for (int i = 0; i < batches; i++) {
      fixture.append(partition, "x".repeat(VALUE_BYTES));
      fixture.host().runAll();
    }
  }

  /** Reads both partitions from their beginning. */
  private List<ReadResult> read(int minBytes, int maxBytes, int partitionMaxBytes) {
    List<ReadResult> answer = new ArrayList<>();
    fixture
        .shard()
        .reads()
        .read(
            new ReadRecords(
                fixture.nextReadId(),
                List.of(
                    new PartitionRead(first, 0, partitionMaxBytes, -1, -1),
                    new PartitionRead(second, 0, partitionMaxBytes, -1, -1)),
                minBytes,
                maxBytes,
                500,
                IsolationLevel.READ_UNCOMMITTED,
                Form.BUFFER),
            answer::addAll);
    return answer;
  }

  private static int release(List<ReadResult> answer) {
    assertEquals(2, answer.size(), "results");
    int bytes = answer.stream().mapToInt(result -> result.records().size()).sum();
    answer.forEach(result -> result.records().release());
    return bytes;
  }

  @Test
  void partitionWithMoreThanItsMaximumCountsAsThatMaximum() {
    fixture.change(topic, Map.of());
    append(first, 10);
    List<ReadResult> waiting = read(5000, PLENTY, 2500);
    assertTrue(waiting.isEmpty(), "the other partition has room for 2500 bytes");
    append(second, 2);
    assertTrue(waiting.isEmpty(), "2000 of them and a bit are there");
    append(second, 1);
    assertTrue(release(waiting) < 5000, "whole batches don't fill the maxima");
  }

  @Test
  void bytesThatAPartitionHasNoRoomForDoNotEndTheWaitingForAnother() {
    fixture.change(topic, Map.of());
    List<ReadResult> waiting = read(5000, PLENTY, 2500);
    append(first, 10);
    assertTrue(waiting.isEmpty(), "only 2500 bytes of these count");
    append(second, 3);
    release(waiting);
  }

  @Test
  void fullAnswerDoesNotWait() {
    fixture.change(topic, Map.of());
    append(first, 10);
    assertTrue(release(read(2500, 2500, PLENTY)) < 2500);
  }

  @Test
  void readThatEndsAtASegmentsEndDoesNotWait() {
    fixture.change(topic, Map.of("internal.segment.bytes", "4000"));
    append(first, 10);
    assertTrue(fixture.log(first).hasRolledSince(1), "there are several segments");
    assertTrue(release(read(8000, PLENTY, PLENTY)) <= 4000);
  }

  @Test
  void waitingEndsWhenTheSegmentThatIsReadGetsNoMore() {
    fixture.change(topic, Map.of("internal.segment.bytes", "4000"));
    append(first, 2);
    List<ReadResult> waiting = read(PLENTY, PLENTY, PLENTY);
    append(first, 2);
    assertTrue(waiting.isEmpty(), "the segment may still grow");
    append(first, 1);
    assertTrue(release(waiting) <= 4000);
  }
}
