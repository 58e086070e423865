package io.gofka.coordinator.share.partition;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One {@link AcquireRecords} request, from its arrival to its answer.
 *
 * <p>It queues at all its partitions, and reads from those that are ready, one at a time and first
 * from the one that gave records longest ago. When none is ready it waits to be woken. When it has
 * enough, or its time is over, it raises the delivery counts, and answers once they are committed.
 */
final class AcquireShell {
  /** Requests on the event bus time out after ten minutes. */
  private static final int MAX_WAIT_MS = 300_000;

  private enum State {
    IDLE,
    READING,
    WRITING
  }

  private final BrokerShell broker;
  private final ShareGroupShell group;
  private final AcquireRecords request;
  private final Allowance allowance;
  private final AcknowledgeShell acknowledgements;
  private final Promise<AcquireRecords.Reply> reply = Promise.promise();
  private final List<SharePartitionShell> partitions = new ArrayList<>();
  private final Map<TopicIdPartition, List<ReservedRecordsShell>> reserved = new LinkedHashMap<>();
  private final Map<TopicIdPartition, ApiException> errors = new LinkedHashMap<>();
  private Deque<SharePartitionShell> round = new ArrayDeque<>();
  private State state = State.IDLE;
  private long timer = BrokerShell.NO_TIMER;
  private long deadlineMs = Long.MAX_VALUE;
  private boolean mayWait;
  private boolean cancelled;

  AcquireShell(BrokerShell broker, ShareGroupShell group, AcquireRecords request) {
    this.broker = broker;
    this.group = group;
    this.request = request;
    this.allowance = new Allowance(request.limits());
    this.acknowledgements = new AcknowledgeShell(group, memberId(), request.acknowledgements());
  }

  String memberId() {
    return request.member().memberId();
  }

  /** Doesn't fail. */
  Future<AcquireRecords.Reply> start() {
    if (!allowance.isUsedUp()) {
      new LinkedHashSet<>(request.partitions()).forEach(this::queueAt);
    }
    mayWait = request.maxWaitMs() > 0 && !partitions.isEmpty() && errors.isEmpty();
    if (mayWait) {
      waitAtMost(Math.min(request.maxWaitMs(), MAX_WAIT_MS));
    }
    beginRound(!mayWait);
    readNext(!mayWait);
    return reply.future();
  }

  private void queueAt(TopicIdPartition id) {
    try {
      SharePartitionShell partition = group.partition(id);
      partitions.add(partition);
      partition.enqueue(this);
    } catch (ApiException refused) {
      errors.put(id, refused);
    }
  }

  private void waitAtMost(long durationMs) {
    if (broker.nowMs() + durationMs < deadlineMs) {
      deadlineMs = broker.nowMs() + durationMs;
      broker.cancel(timer);
      timer = broker.after(durationMs, this::finish);
    }
  }

  // ---- events

  /** Whether it waits for its turn at a partition. */
  boolean isIdle() {
    return state == State.IDLE;
  }

  /** One of its partitions is ready for it. */
  void wake() {
    beginRound(false);
    readNext(false);
  }

  /** Ends the wait: answers with what it has, or gets in the current round. */
  void finish() {
    mayWait = false;
    if (state == State.IDLE) {
      write();
    }
  }

  void onFailed(TopicIdPartition partition, ApiException cause) {
    errors.put(partition, cause);
    finish();
  }

  /** Nobody will get the answer. */
  void cancel() {
    cancelled = true;
    allowance.close();
    finish();
  }

  // ---- reading

  private void beginRound(boolean evenIfExhausted) {
    round =
        partitions.stream()
            .filter(partition -> partition.isReadyFor(this, evenIfExhausted))
            .sorted(Comparator.comparingLong(SharePartitionShell::lastServedTurn))
            .collect(Collectors.toCollection(ArrayDeque::new));
  }

  private void readNext(boolean evenIfExhausted) {
    while (!round.isEmpty() && !allowance.isUsedUp()) {
      SharePartitionShell partition = round.poll();
      if (partition.isReadyFor(this, evenIfExhausted) && canAddFrom(partition)) {
        read(partition, evenIfExhausted);
        return;
      }
    }
    if (!mayWait || allowance.isUsedUp() || allowance.hasMinBytes()) {
      write();
      return;
    }
    state = State.IDLE;
    if (group.rules().keyOrder()) {
      partitions.forEach(one -> waitAtMost(Math.min(MAX_WAIT_MS, one.maxWaitMs(memberId()))));
    }
    var _ = acknowledgements.commit(); // They don't wait for records; write() looks at them.
    partitions.forEach(SharePartitionShell::offerIfReady);
  }

  /** The records of one partition must ascend in the answer. */
  private boolean canAddFrom(SharePartitionShell partition) {
    List<ReservedRecordsShell> earlier = reserved.get(partition.partition());
    if (earlier != null && !earlier.get(earlier.size() - 1).canBeContinued()) {
      mayWait = false;
      return false;
    }
    return true;
  }

  private void read(SharePartitionShell partition, boolean evenIfExhausted) {
    state = State.READING;
    partition
        .acquire(memberId(), allowance)
        .onComplete(
            read -> {
              if (read.failed()) {
                onFailed(partition.partition(), forClient(BrokerShell.refusal(read.cause())));
              } else {
                read.result().ifPresent(records -> onReserved(partition.partition(), records));
              }
              readNext(evenIfExhausted);
            });
    // This request was the first in the queues of its other partitions, too.
    round.forEach(SharePartitionShell::offerIfReady);
  }

  /** Other errors are about this broker's own leader epoch, or about a log that is closing. */
  private static ApiException forClient(ApiException cause) {
    return switch (cause.errorCode()) {
      case KAFKA_STORAGE_ERROR,
          UNKNOWN_TOPIC_OR_PARTITION,
          UNKNOWN_TOPIC_ID,
          UNKNOWN_SERVER_ERROR ->
          cause;
      default -> new ApiException(ErrorCode.NOT_LEADER_OR_FOLLOWER, cause.getMessage());
    };
  }

  private void onReserved(TopicIdPartition partition, ReservedRecordsShell records) {
    reserved.computeIfAbsent(partition, id -> new ArrayList<>()).add(records);
    mayWait &= !records.isLastPossible();
    if (mayWait && !allowance.hasMinBytes()) {
      // Waiting for the minimum must not keep records from other members for longer than a lock.
      waitAtMost(group.rules().lockDurationMs());
    }
  }

  // ---- answering

  private void write() {
    state = State.WRITING;
    broker.cancel(timer);
    partitions.forEach(partition -> partition.dequeue(this));
    if (cancelled) {
      reserved.values().forEach(reads -> reads.forEach(ReservedRecordsShell::giveBack));
      reserved.clear();
    }
    Map<TopicIdPartition, Future<?>> counted = new LinkedHashMap<>();
    reserved.forEach(
        (id, reads) ->
            counted.put(id, Future.all(reads.stream().map(ReservedRecordsShell::count).toList())));
    Future<List<AcknowledgeRecords.Result>> acknowledged = acknowledgements.commit();
    List<Future<?>> writes = new ArrayList<>(counted.values());
    writes.add(acknowledged);
    Future.join(writes).onComplete(done -> answer(acknowledged.result(), counted));
  }

  /**
   * A write that has failed is no error for the client: Kafka's consumer would fail on the
   * coordinator's error codes. It gets no records, and asks again.
   */
  private void answer(
      List<AcknowledgeRecords.Result> acknowledged, Map<TopicIdPartition, Future<?>> counted) {
    List<AcquireRecords.Result> results = new ArrayList<>();
    reserved.forEach(
        (id, reads) -> {
          if (!cancelled && counted.get(id).succeeded() && reads.get(0).isDeliverable()) {
            errors.remove(id);
            results.add(ReservedRecordsShell.deliver(reads));
          } else {
            reads.forEach(ReservedRecordsShell::giveBack);
          }
        });
    errors.forEach(
        (id, cause) ->
            results.add(
                new AcquireRecords.Result(
                    id,
                    cause.errorCode(),
                    Optional.ofNullable(cause.getMessage()),
                    Payload.of(Unpooled.EMPTY_BUFFER),
                    List.of())));
    reply.complete(new AcquireRecords.Reply(acknowledged, results, group.rules().lockDurationMs()));
  }
}
