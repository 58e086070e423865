package io.gofka.simulation.group;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.coordinator.share.state.StateBatch;
import io.gofka.coordinator.share.state.StateOperation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The deliveries and acknowledgements in one share partition, seen at the brokers, so that lost
 * answers count too. Each reset of the offsets begins a new history; the state epoch with which a
 * leader writes tells to which one its answers belong.
 */
final class QueueHistory {
  private final Surroundings world;
  private final int partition;
  private final int limit;
  private final TreeMap<Integer, Map<Long, RecordHistory>> byStateEpoch = new TreeMap<>();
  private final TreeMap<Integer, Long> startOffsets = new TreeMap<>();
  private final Map<Integer, Integer> stateEpochOfBroker = new HashMap<>();
  private final Set<Integer> epochsWithDeliveries = new TreeSet<>();
  private final Set<Long> requestedStartOffsets = new HashSet<>(Set.of((long) ShareState.NOT_SET));
  private final Set<Long> deadLetters = new TreeSet<>();
  private int possibleResets;
  private int leastStateEpoch;
  private long ticks;

  /** What was known when a request for records arrived. */
  record Arrival(long tick, int leastStateEpoch) {}

  QueueHistory(Surroundings world, int partition, int limit) {
    this.world = world;
    this.partition = partition;
    this.limit = limit;
  }

  private RecordHistory record(int stateEpoch, long offset) {
    return byStateEpoch
        .computeIfAbsent(stateEpoch, first -> new TreeMap<>())
        .computeIfAbsent(
            offset,
            first ->
                new RecordHistory(
                    world,
                    "offset %d of partition %d in state epoch %d"
                        .formatted(offset, partition, stateEpoch),
                    limit));
  }

  // ---- between the brokers

  /** A broker sends an operation to the share coordinator. */
  void onOperation(int brokerId, StateOperation operation) {
    if (operation instanceof StateOperation.Write write) {
      stateEpochOfBroker.put(brokerId, write.stateEpoch());
    } else if (operation instanceof StateOperation.Initialize initialize) {
      if (!requestedStartOffsets.contains(initialize.startOffset())) {
        throw world.violation("only administrators set offsets", initialize.toString());
      }
      startOffsets.put(initialize.stateEpoch(), Math.max(0, initialize.startOffset()));
    }
  }

  void onLoaded(ShareState state) {
    world.count(Tally.SHARE_STATE_LOADED);
    for (StateBatch batch : state.batches()) {
      for (long offset = batch.firstOffset(); offset <= batch.lastOffset(); offset++) {
        record(state.stateEpoch(), offset).onLoaded(batch.deliveryCount());
      }
    }
  }

  void onDeadLetter(long offset) {
    world.count(Tally.DEAD_LETTER);
    deadLetters.add(offset);
    if (byStateEpoch.keySet().stream().noneMatch(epoch -> record(epoch, offset).mayBeGivenUp())) {
      throw world.violation(
          "only records that were given up become dead letters",
          record(byStateEpoch.lastKey(), offset).toString());
    }
  }

  // ---- members

  Arrival onAcquire() {
    return new Arrival(++ticks, leastStateEpoch);
  }

  void onDelivered(int brokerId, Arrival request, AcquireRecords.Range range) {
    int stateEpoch = stateEpochOfBroker.getOrDefault(brokerId, -1);
    String what = "%s of partition %d in state epoch %d".formatted(range, partition, stateEpoch);
    world.trace(() -> "broker " + brokerId + " delivers " + what);
    if (stateEpoch < 0) {
      throw world.violation("a delivery is stored before it is answered", what);
    }
    if (stateEpoch < request.leastStateEpoch
        || range.firstOffset() < startOffsets.getOrDefault(stateEpoch, 0L)) {
      throw world.violation("a confirmed change of the offsets holds", what);
    }
    if (range.lastOffset() >= world.endOffset(AllGroups.QUEUE, partition)) {
      throw world.violation("only committed records are delivered", what);
    }
    epochsWithDeliveries.add(stateEpoch);
    if (epochsWithDeliveries.size() > 1 && possibleResets == 0) {
      throw world.violation("only administrators set offsets", what);
    }
    for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
      record(stateEpoch, offset).onDelivered(range.deliveryCount(), request.tick, ++ticks);
    }
  }

  /**
   * Acknowledgements of single offsets arrive at a broker.
   *
   * @return takes the broker's answer
   */
  Consumer<ErrorCode> onAcknowledge(int brokerId, List<AcknowledgeRecords.Batch> batches) {
    int stateEpoch = stateEpochOfBroker.getOrDefault(brokerId, -1);
    Map<RecordHistory, AcknowledgeRecords.Type> verdicts = new LinkedHashMap<>();
    for (AcknowledgeRecords.Batch batch : batches) {
      AcknowledgeRecords.Type type = batch.types().get(0);
      if (type == AcknowledgeRecords.Type.ACCEPT || type == AcknowledgeRecords.Type.REJECT) {
        verdicts.put(record(stateEpoch, batch.firstOffset()), type);
      }
    }
    verdicts.forEach(RecordHistory::onVerdict);
    return error -> {
      world.trace(
          () ->
              "broker %d answers %s in partition %d: %s"
                  .formatted(brokerId, batches, partition, error));
      if (error == ErrorCode.NONE) {
        verdicts.keySet().forEach(record -> record.onConfirmed(++ticks));
      } else if (error == ErrorCode.INVALID_RECORD_STATE || error == ErrorCode.INVALID_REQUEST) {
        verdicts.forEach(RecordHistory::onRefused);
      }
    };
  }

  // ---- administrators

  /**
   * A request that sets or deletes the offset arrives at a broker.
   *
   * @return takes the broker's answer
   */
  Consumer<ErrorCode> onReset(long startOffset) {
    requestedStartOffsets.add(startOffset);
    possibleResets++;
    int replaced = epochsWithDeliveries.stream().mapToInt(epoch -> epoch).max().orElse(-1);
    return error -> {
      if (error == ErrorCode.NONE) {
        leastStateEpoch = Math.max(leastStateEpoch, replaced + 1);
      } else if (error == ErrorCode.NON_EMPTY_GROUP) {
        possibleResets--;
      }
    };
  }

  // ---- at the end

  /** A committed record behind the latest start offset that nobody is done with. */
  Optional<String> unfinished(boolean hasDeadLetters) {
    if (startOffsets.isEmpty()) {
      return Optional.of("partition " + partition + " has no state");
    }
    long end = world.endOffset(AllGroups.QUEUE, partition);
    for (long offset = startOffsets.lastEntry().getValue(); offset < end; offset++) {
      RecordHistory record = record(startOffsets.lastKey(), offset);
      if (!record.mayBeAccepted() && !record.mayBeGivenUp()) {
        return Optional.of(record.toString());
      }
      if (!record.mayBeAccepted() && hasDeadLetters && !deadLetters.contains(offset)) {
        return Optional.of(record + " has no dead letter");
      }
    }
    return Optional.empty();
  }
}
