package io.gofka.log.shard.append;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ShardFixture;
import io.gofka.log.shard.table.ShardLimits;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RefusedSequences;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A producer with several batches in flight whose first one was refused, and is sent again. */
class RefusedSequencesTest {
  private static final Map<String, String> REFUSING = Map.of("min.insync.replicas", "2");
  private static final int PRODUCER = 7;

  private final ShardFixture fixture = new ShardFixture(new MemoryDisk());
  private TopicIdPartition partition;

  @BeforeEach
  void start() throws IOException {
    fixture.start();
    partition = fixture.create("topic", Map.of());
    List<Integer> replicas = List.of(ShardFixture.BROKER, ShardFixture.BROKER + 1);
    List<Integer> alone = List.of(ShardFixture.BROKER);
    fixture.change(partition, new PartitionImage(replicas, alone, ShardFixture.BROKER, 0, 1));
    fixture.configure(partition, REFUSING);
  }

  private ErrorCode send(int epoch, int sequence) {
    var records =
        Batches.produced(PRODUCER, epoch, sequence, ManualShardHost.NOW, "of " + sequence);
    return fixture.append(partition, records, Origin.CLIENT, -1).get(0).error();
  }

  @Test
  void laterBatchDoesNotGetInBeforeTheFirst() {
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 0));
    fixture.configure(partition, Map.of());
    assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, send(0, 1));
    assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, send(0, 2));
    assertEquals(ErrorCode.NONE, send(0, 0));
    assertEquals(ErrorCode.NONE, send(0, 1));
    assertEquals(ErrorCode.NONE, send(0, 2));
  }

  @Test
  void batchThatCameBeforeItsPartitionIsWaitedFor() {
    List<Integer> alone = List.of(ShardFixture.BROKER);
    var led = new PartitionImage(alone, alone, ShardFixture.BROKER, 0, 0);
    var topic = new TopicImage(new UUID(8, 8), "new", List.of(led));
    partition = topic.partition(0);
    assertTrue(send(0, 0).retriable());
    fixture.change(topic, Map.of());

    assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, send(0, 1));
    assertEquals(ErrorCode.NONE, send(0, 0));
    assertEquals(ErrorCode.NONE, send(0, 1));
  }

  @Test
  void refusalIsForgottenWhenNoProducerWouldStillRetry() {
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 0));
    fixture.configure(partition, Map.of());
    fixture.host().elapse(ShardLimits.REFUSAL_KEPT_MS);
    assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, send(0, 1));

    fixture.host().elapse(1);

    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 1));
    assertEquals(ErrorCode.NONE, send(0, 1));
  }

  @Test
  void leastOfTheRefusedIsWaitedFor() {
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 5));
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 6));
    fixture.configure(partition, Map.of());
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 6));
    assertEquals(ErrorCode.NONE, send(0, 5));
  }

  @Test
  void producerMayBeginAnywhereAtItsSecondAttempt() {
    fixture.configure(partition, Map.of());
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 5));
    assertEquals(ErrorCode.NONE, send(0, 5)); // KIP-360: its first batches may be deleted long ago.
  }

  /** A broker that doesn't know a new topic yet refuses a batch before it reaches a shard. */
  @Test
  void laterBatchWaitsForTheBatchThatTheFirstLeaderNeverSaw() {
    fixture.configure(partition, Map.of());
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 1));
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 2));
    fixture.host().elapse(ShardLimits.REFUSAL_KEPT_MS + 1);
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 3));
    for (int sequence = 0; sequence <= 3; sequence++) {
      assertEquals(ErrorCode.NONE, send(0, sequence));
    }
  }

  @Test
  void laterBatchWaitsForTheBatchThatAFormerLeaderHas() {
    leadInNextEpoch();
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 1));
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 2));
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 3));
    assertEquals(ErrorCode.NONE, send(0, 0));
    assertEquals(ErrorCode.NONE, send(0, 1));
    assertEquals(ErrorCode.NONE, send(0, 2));
  }

  @Test
  void forgottenProducerGoesOnInOrderAtANewLeader() {
    leadInNextEpoch();
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 6));
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 5));
    assertEquals(ErrorCode.NONE, send(0, 5));
    assertEquals(ErrorCode.NONE, send(0, 6));
  }

  @Test
  void forgottenProducerGoesOnHoweverLateItRetries() {
    leadInNextEpoch();
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 5));
    fixture.host().elapse(ShardLimits.REFUSAL_KEPT_MS + 1);
    assertEquals(ErrorCode.NONE, send(0, 5));
  }

  private void leadInNextEpoch() {
    fixture.configure(partition, Map.of());
    List<Integer> replicas = List.of(ShardFixture.BROKER, ShardFixture.BROKER + 1);
    List<Integer> alone = List.of(ShardFixture.BROKER);
    fixture.change(partition, new PartitionImage(replicas, alone, ShardFixture.BROKER, 1, 2));
  }

  @Test
  void producerThatBeginsAnewIsNotHeldToItsOldEpoch() {
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 0));
    fixture.configure(partition, Map.of());
    assertEquals(ErrorCode.NONE, send(1, 0));
  }

  @Test
  void producerThatNeverSendsItAgainIsLetInAfterAWhile() {
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 0));
    fixture.configure(partition, Map.of());
    for (int i = 0; i < RefusedSequences.MAX_TURNED_AWAY; i++) {
      assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, send(0, 1));
    }
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, send(0, 1));
    assertEquals(ErrorCode.NONE, send(0, 1));
  }
}
