package io.gofka.coordinator.share.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.runtime.LogBatch;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.coordinator.share.partition.message.AcquireRecords.Limits;
import io.gofka.coordinator.share.partition.message.AcquireRecords.Mode;
import io.gofka.coordinator.share.partition.message.ReleaseRecords;
import io.gofka.coordinator.share.partition.message.ShareMember;
import io.gofka.coordinator.share.state.StateResult;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;

/** The words in which the tests of one broker's share partitions are written. */
abstract class SharePartitionScenario {
  static final int WAIT_MS = 500;
  static final int LOCK_MS = 30_000;

  final ShareWorld world = new ShareWorld();
  final MemoryLog log = world.logs.get(0);
  final MemoryShareState state = world.states.get(0);
  ShareGroupsShell broker = world.start(1);
  List<TopicIdPartition> assigned = List.of(ShareWorld.FIRST);
  long lastAcquireId;

  @AfterEach
  void everyBufferIsReleased() {
    world.logs.forEach(one -> assertEquals(0, one.unreleasedBuffers()));
  }

  void set(String setting, Object value) {
    world.settings.put(setting, value.toString());
    broker.onMetadataChanged(world.metadata());
  }

  /** The other broker takes over, and is {@link #broker} from now on. */
  void changeLeader() {
    world.elect(2);
    broker = world.start(2);
  }

  void pass(long durationMs) {
    world.time.pass(durationMs);
  }

  static Limits atMost(int records) {
    return new Limits(records, records, 1, Integer.MAX_VALUE, WAIT_MS, Mode.RECORD_LIMIT);
  }

  static ShareMember member(String id) {
    return new ShareMember(ShareWorld.GROUP, id);
  }

  /** The answer in words, such as {@code 0-4#1} for offsets and their delivery count. */
  Future<String> ask(String member, Limits limits, AcknowledgeRecords.Partition... acknowledged) {
    var request =
        new AcquireRecords(
            ++lastAcquireId, member(member), List.of(acknowledged), assigned, limits);
    Future<String> answer = broker.acquire(request).map(SharePartitionScenario::describe);
    pass(0);
    return answer;
  }

  String fetch(String member) {
    return fetch(member, atMost(10_000));
  }

  String fetch(String member, Limits limits) {
    Future<String> answer = ask(member, limits);
    pass(answer.isComplete() ? 0 : limits.maxWaitMs());
    assertTrue(answer.succeeded(), answer::toString);
    return answer.result();
  }

  private static String describe(AcquireRecords.Reply reply) {
    StringJoiner words = new StringJoiner(" ");
    for (AcquireRecords.Result result : reply.results()) {
      String prefix = result.partition().equals(ShareWorld.FIRST) ? "" : "second:";
      if (result.error() != ErrorCode.NONE) {
        words.add(prefix + result.error());
      }
      List<LogBatch> sent = LogBatch.scan((ByteBuf) result.records().part(), List.of());
      result.records().release();
      for (AcquireRecords.Range range : result.acquired()) {
        assertTrue(sent.get(0).firstOffset() <= range.firstOffset());
        assertTrue(sent.get(sent.size() - 1).endOffset() > range.lastOffset());
        words.add(
            prefix + range.firstOffset() + "-" + range.lastOffset() + "#" + range.deliveryCount());
      }
    }
    return words.toString();
  }

  static AcknowledgeRecords.Batch batch(long first, long last, AcknowledgeRecords.Type... types) {
    return new AcknowledgeRecords.Batch(first, last, List.of(types));
  }

  static AcknowledgeRecords.Partition batches(AcknowledgeRecords.Batch... batches) {
    return new AcknowledgeRecords.Partition(ShareWorld.FIRST, List.of(batches));
  }

  Future<ErrorCode> send(String member, AcknowledgeRecords.Batch... batches) {
    var request = new AcknowledgeRecords(member(member), List.of(batches(batches)));
    Future<ErrorCode> answer = broker.acknowledge(request).map(all -> all.results().get(0).error());
    pass(0);
    return answer;
  }

  void acknowledge(String member, long first, long last, AcknowledgeRecords.Type... types) {
    assertEquals(ErrorCode.NONE, send(member, batch(first, last, types)).result());
  }

  void disconnect(String member) {
    assertTrue(broker.release(new ReleaseRecords(member(member))).succeeded());
    pass(0);
  }

  /** From now on, operations are carried out when the test runs them. */
  Deque<Runnable> holdCoordinator() {
    Deque<Runnable> held = new ArrayDeque<>();
    world.coordinator =
        operation -> {
          Promise<StateResult> answer = Promise.promise();
          held.add(() -> world.carryOut(operation).onComplete(answer));
          return answer.future();
        };
    return held;
  }

  void resumeCoordinator(Deque<Runnable> held) {
    world.coordinator = world::carryOut;
    held.forEach(Runnable::run);
    pass(0);
  }
}
