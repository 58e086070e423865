package io.gofka.coordinator.share.partition;

import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.ACCEPT;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.coordinator.share.partition.KeyedJobs.Kind;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.coordinator.share.state.ShareCoordinator;
import io.gofka.protocol.StoppedPartition;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How far a key order looks ahead, and how many bytes, reads and writes it takes. */
class KeyOrderBudgetTest extends SharePartitionScenario {
  private final KeyedJobs jobs = new KeyedJobs(log);
  private long accepted;
  private long sentBytes;
  private int answers;

  @BeforeEach
  void setOrder() {
    world.memory = new SharePartitionCount(10, 1_000_000, 64 << 20);
    broker = world.start(1);
    set("gofka.share.key.order", true);
  }

  @Test
  void otherKeysPassAStuckKeyUntilTheStoredStateIsFull() {
    append(160_000, offset -> offset % 10 == 0 ? "stuck" : "key" + offset % 10_007);
    assertEquals("0-0#1", fetch("stuck", atMost(1)));
    work();

    assertTrue(accepted >= 100_000, accepted + " records have passed");
    assertTrue(state.rangeCount() < ShareCoordinator.MAX_BATCHES);
    StoppedPartition stopped = broker.measure().stopped().get(0).at();
    assertEquals(0, stopped.offset());
    assertEquals(accepted / 9.0, stopped.waitingRecords(), 1);

    changeLeader();
    assertEquals("0-0#2", fetch("stuck", atMost(1)));
    work();
    assertEquals(0, broker.measure().stopped().get(0).at().offset());
    assertTrue(state.rangeCount() <= KeyOrder.MAX_RANGES);
    acknowledge("stuck", 0, 0, ACCEPT);
    assertEquals(List.of(), broker.measure().stopped());
  }

  @Test
  void oneAnswerHasRecordsFromFarApart() {
    jobs.append("aa");
    append(5_000, offset -> "key" + offset);
    assertEquals("0-0#1", fetch("x", atMost(1)));
    work();
    jobs.append("b");
    acknowledge("x", 0, 0, RELEASE);
    assertEquals("0-0#2 5002-5002#1", fetch("x"));
  }

  @Test
  void batchWithTenKeysIsSentLessThanTwice() {
    append(3_000, offset -> "key" + offset % 10);
    work();
    assertEquals(3_000, accepted);
    assertEquals(300, answers);
    assertTrue(sentBytes < 2 * jobs.writtenBytes(), sentBytes + " of " + jobs.writtenBytes());
  }

  @Test
  void manyKeysFillEachAnswer() {
    Random random = new Random(1);
    append(20_000, offset -> "key" + random.nextInt(10_000));
    work();
    assertEquals(20_000, accepted);
    assertTrue(answers <= 44, answers + " answers");
    assertTrue(log.reads <= 3 * answers, log.reads + " reads");
    assertTrue(sentBytes < 2 * jobs.writtenBytes(), sentBytes + " of " + jobs.writtenBytes());
  }

  private void append(int records, IntFunction<String> key) {
    for (int first = 0; first < records; first += 1_000) {
      jobs.append(
          IntStream.range(first, first + 1_000).mapToObj(key).toList(),
          Kind.PLAIN,
          CompressionType.NONE);
    }
  }

  /** One member accepts what it gets with its next fetch, until it gets nothing. */
  private void work() {
    List<AcknowledgeRecords.Batch> held = new ArrayList<>();
    do {
      var acknowledged = new AcknowledgeRecords.Partition(ShareWorld.FIRST, List.copyOf(held));
      held.clear();
      Future<AcquireRecords.Reply> reply =
          broker.acquire(
              new AcquireRecords(
                  ++lastAcquireId, member("worker"), List.of(acknowledged), assigned, atMost(500)));
      pass(0);
      pass(reply.isComplete() ? 0 : WAIT_MS);
      for (AcquireRecords.Result result : reply.result().results()) {
        answers++;
        sentBytes += result.records().size();
        for (AcquireRecords.Range range : result.acquired()) {
          accepted += range.lastOffset() - range.firstOffset() + 1;
          held.add(batch(range.firstOffset(), range.lastOffset(), ACCEPT));
        }
      }
    } while (!held.isEmpty());
  }
}
