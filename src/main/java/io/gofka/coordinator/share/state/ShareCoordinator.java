package io.gofka.coordinator.share.state;

import static io.gofka.coordinator.share.state.ShareState.NOT_SET;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.StateMachine;
import io.gofka.coordinator.runtime.Step;
import io.gofka.coordinator.share.state.ShareRecord.Snapshot;
import io.gofka.coordinator.share.state.ShareRecord.Tombstone;
import io.gofka.coordinator.share.state.ShareRecord.Update;
import io.gofka.coordinator.share.state.StateOperation.Delete;
import io.gofka.coordinator.share.state.StateOperation.Initialize;
import io.gofka.coordinator.share.state.StateOperation.Read;
import io.gofka.coordinator.share.state.StateOperation.ReadSummary;
import io.gofka.coordinator.share.state.StateOperation.Write;
import io.gofka.coordinator.share.state.StateTable.Entry;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Decides the {@link StateOperation}s of the share partitions in one partition of {@code
 * __share_group_state}. Confined to one thread, without I/O or clock.
 *
 * <p>Every answer, also a refusal, waits until all earlier records are committed, because it may
 * rest on them.
 */
public final class ShareCoordinator implements StateMachine<ShareRecord> {
  /** A snapshot takes 20 bytes for each, and must fit into a record batch of 1 MiB. */
  public static final int MAX_BATCHES = 40_000;

  /** Tombstones of a deleted topic that are written before waiting for the log. */
  static final int TOMBSTONES_AT_ONCE = 500;

  private final ShareCoordinatorSettings settings;
  private final Supplier<ClusterImage> image;
  private final StateTable table = new StateTable();
  private final LogPruning pruning;

  private record Decision(List<ShareRecord> records, StateResult result) {
    static final Decision NO_CHANGE = new Decision(List.of(), StateResult.DONE);

    static Decision writing(ShareRecord record) {
      return new Decision(List.of(record), StateResult.DONE);
    }
  }

  /**
   * @param image the latest one
   * @param shard the log shard that has {@code partition}
   */
  ShareCoordinator(
      ShareCoordinatorSettings settings,
      Supplier<ClusterImage> image,
      TopicIdPartition partition,
      int shard) {
    this.settings = settings;
    this.image = image;
    this.pruning = new LogPruning(table, settings, partition, shard);
  }

  @Override
  public HeapUse heapUse() {
    return table.heapUse();
  }

  // ---- operations

  void on(Step<ShareRecord> step, long requestId, StateOperation operation) {
    Decision decision;
    try {
      if (operation instanceof Initialize && table.get(operation.key()).isEmpty()) {
        step.admit(
            "partitions of share groups", HeapUse.ofKeys(StateTable.bytesOf(operation.key())));
      }
      decision = decide(step, operation);
      decision.records.forEach(record -> admitEpochs(step, record));
    } catch (ApiException refused) {
      decision = new Decision(List.of(), StateResult.failed(refused));
    }
    step.commit(requestId, decision.records, decision.result);
  }

  private void admitEpochs(Step<ShareRecord> step, ShareRecord record) {
    if (record instanceof Snapshot snapshot) {
      LogEpochs stored = table.get(record.key()).map(Entry::epochs).orElse(LogEpochs.UNKNOWN);
      step.admit(
          "leader epochs of share partitions",
          HeapUse.ofExtensions(StateTable.bytesOf(snapshot.epochs()) - StateTable.bytesOf(stored)));
    }
  }

  private Decision decide(Step<ShareRecord> step, StateOperation operation) {
    long timestampMs = step.timestampMs();
    ShareKey key = operation.key();
    if (!(operation instanceof Delete) && !key.existsIn(image.get())) {
      throw refusal(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, key, "the partition doesn't exist");
    }
    return switch (operation) {
      case Initialize initialize -> initialize(initialize, timestampMs);
      case Read read -> read(read, timestampMs);
      case Write write -> write(step, write);
      case ReadSummary _ -> {
        ShareState state = table.get(key).map(Entry::state).orElse(ShareState.NONE);
        yield new Decision(List.of(), StateResult.of(state.withoutBatches()));
      }
      case Delete delete -> delete(delete);
    };
  }

  private Decision initialize(Initialize initialize, long timestampMs) {
    ShareKey key = initialize.key();
    Optional<Entry> entry = table.get(key);
    ShareState stored = entry.map(Entry::state).orElse(ShareState.NONE);
    if (initialize.stateEpoch() < stored.stateEpoch()) {
      throw otherStateEpoch(key, initialize.stateEpoch(), stored);
    }
    if (initialize.stateEpoch() == stored.stateEpoch()) {
      return Decision.NO_CHANGE;
    }
    long startOffset = initialize.startOffset();
    ShareState empty =
        new ShareState(
            initialize.stateEpoch(),
            NOT_SET, // The new start offset may be beyond the end of the last reader's epoch.
            startOffset,
            startOffset == NOT_SET ? NOT_SET : 0,
            List.of());
    int snapshotEpoch = entry.map(known -> known.snapshotEpoch() + 1).orElse(0);
    return Decision.writing(
        new Snapshot(key, snapshotEpoch, empty, timestampMs, timestampMs, initialize.epochs()));
  }

  private Decision read(Read read, long timestampMs) {
    Entry entry = initialized(read.key());
    ShareState stored = entry.state();
    checkNoLaterLeader(read.key(), read.leaderEpoch(), stored);
    if (read.leaderEpoch() <= stored.leaderEpoch()) {
      return new Decision(List.of(), StateResult.of(stored));
    }
    if (read.epochs().isKnown()) {
      return readWithEpochs(read, entry, timestampMs);
    }
    checkEpochEnd(read, stored);
    Optional<ShareState> truncated =
        read.epochEnd()
            .filter(
                end ->
                    end.leaderEpoch() == stored.leaderEpoch() && stored.endOffset() > end.offset())
            .map(end -> stored.truncatedAt(end.offset(), read.leaderEpoch()));
    if (truncated.isPresent()) {
      return new Decision(
          List.of(entry.nextSnapshot(read.key(), truncated.get(), timestampMs)),
          StateResult.of(truncated.get()));
    }
    Update fence = fence(read, entry);
    ShareState next = fence.appliedTo(stored);
    return new Decision(List.of(recordOf(entry, fence, next, timestampMs)), StateResult.of(next));
  }

  /** Removes what the state says of offsets at which the new leader has other records. */
  private static Decision readWithEpochs(Read read, Entry entry, long timestampMs) {
    ShareState stored = entry.state();
    if (read.leaderEpoch() < entry.epochs().lastEpoch()) {
      throw refusal(
          ErrorCode.FENCED_LEADER_EPOCH,
          read.key(),
          "it was reset in leader epoch " + entry.epochs().lastEpoch());
    }
    long shared = Long.MAX_VALUE;
    if (entry.epochs().isKnown()) {
      shared = entry.epochs().sharedWith(read.epochs());
    } else if (stored.leaderEpoch() != NOT_SET) {
      shared = read.epochs().endOf(stored.leaderEpoch()).orElse(shared);
    }
    ShareState next =
        stored.endOffset() > shared
            ? stored.truncatedAt(shared, read.leaderEpoch())
            : fence(read, entry).appliedTo(stored);
    LogEpochs epochs = read.epochs().latest(LogEpochs.MAX_STORED);
    return new Decision(
        List.of(entry.nextSnapshot(read.key(), next, epochs, timestampMs)), StateResult.of(next));
  }

  private static Update fence(Read read, Entry entry) {
    return new Update(
        read.key(),
        entry.snapshotEpoch(),
        read.leaderEpoch(),
        NOT_SET,
        entry.state().deliveryCompleteCount(),
        List.of());
  }

  private Decision write(Step<ShareRecord> step, Write write) {
    ShareKey key = write.key();
    Entry entry = initialized(key);
    ShareState stored = entry.state();
    checkWriter(write, stored);
    checkSize(key, write.batches());
    long startOffset = Math.max(stored.startOffset(), write.startOffset());
    List<StateBatch> changes = StateBatches.normalized(write.batches());
    List<StateBatch> merged = StateBatches.merge(stored.batches(), changes, startOffset);
    checkSize(key, changes);
    checkSize(key, merged);
    int count = write.deliveryCompleteCount();
    if (count == NOT_SET && startOffset != NOT_SET) {
      count = StateBatches.numComplete(merged);
    }
    ShareState next =
        new ShareState(stored.stateEpoch(), stored.leaderEpoch(), startOffset, count, merged);
    if (next.equals(stored)) {
      return Decision.NO_CHANGE;
    }
    step.admit(
        "delivery states of share groups",
        HeapUse.ofValues(StateTable.bytesOf(next) - StateTable.bytesOf(stored)));
    Update update =
        new Update(key, entry.snapshotEpoch(), stored.leaderEpoch(), startOffset, count, changes);
    return Decision.writing(recordOf(entry, update, next, step.timestampMs()));
  }

  private ShareRecord recordOf(Entry entry, Update update, ShareState next, long timestampMs) {
    return entry.numUpdates() < settings.updatesPerSnapshot()
        ? update
        : entry.nextSnapshot(update.key(), next, timestampMs);
  }

  private Decision delete(Delete delete) {
    Optional<ShareState> stored = table.get(delete.key()).map(Entry::state);
    if (stored.isEmpty()) {
      return Decision.NO_CHANGE;
    }
    if (delete.stateEpoch() != NOT_SET && delete.stateEpoch() < stored.get().stateEpoch()) {
      throw otherStateEpoch(delete.key(), delete.stateEpoch(), stored.get());
    }
    return Decision.writing(new Tombstone(delete.key()));
  }

  // ---- checks

  private Entry initialized(ShareKey key) {
    return table
        .get(key)
        .orElseThrow(() -> refusal(ErrorCode.GROUP_ID_NOT_FOUND, key, "it is not initialized"));
  }

  private static void checkNoLaterLeader(ShareKey key, int leaderEpoch, ShareState stored) {
    if (leaderEpoch != NOT_SET && leaderEpoch < stored.leaderEpoch()) {
      throw refusal(
          ErrorCode.FENCED_LEADER_EPOCH,
          key,
          "its leader epoch is " + stored.leaderEpoch() + ", not " + leaderEpoch);
    }
  }

  /** Storing the reader's epoch would end the only chance to remove the state of lost records. */
  private static void checkEpochEnd(Read read, ShareState stored) {
    if (read.epochEnd().filter(end -> end.leaderEpoch() < stored.leaderEpoch()).isPresent()) {
      throw refusal(
          ErrorCode.FENCED_STATE_EPOCH,
          read.key(),
          "it has been read with leader epoch " + stored.leaderEpoch() + " meanwhile");
    }
  }

  private static void checkWriter(Write write, ShareState stored) {
    checkNoLaterLeader(write.key(), write.leaderEpoch(), stored);
    if (write.stateEpoch() != NOT_SET && write.stateEpoch() != stored.stateEpoch()) {
      throw otherStateEpoch(write.key(), write.stateEpoch(), stored);
    }
    // A group that was deleted and created again may have reached the same state epoch.
    if (write.leaderEpoch() > stored.leaderEpoch()) {
      throw refusal(
          ErrorCode.FENCED_STATE_EPOCH,
          write.key(),
          "it must be read with leader epoch " + write.leaderEpoch() + " first");
    }
  }

  private static void checkSize(ShareKey key, List<StateBatch> batches) {
    if (batches.size() > MAX_BATCHES) {
      throw refusal(
          ErrorCode.MESSAGE_TOO_LARGE,
          key,
          "it can't have more than " + MAX_BATCHES + " state batches");
    }
  }

  private static ApiException otherStateEpoch(ShareKey key, int stateEpoch, ShareState stored) {
    return refusal(
        ErrorCode.FENCED_STATE_EPOCH,
        key,
        "its state epoch is " + stored.stateEpoch() + ", not " + stateEpoch);
  }

  private static ApiException refusal(ErrorCode error, ShareKey key, String why) {
    return new ApiException(error, "share partition " + key.coordinatorKey() + ": " + why);
  }

  // ---- the runtime's events

  @Override
  public void onReplayOffset(long nextOffset) {
    table.onOffset(nextOffset);
  }

  @Override
  public void replay(ShareRecord record) {
    table.apply(record);
  }

  @Override
  public void onLoaded(Step<ShareRecord> step) {
    pruning.onLoaded(step.nowMs());
    // This image is at least as new as that of any earlier coordinator while it could write.
    removeDeletedTopics(step);
  }

  @Override
  public void onMetadataChanged(Step<ShareRecord> step, ImageChange change) {
    if (!change.deletedTopics().isEmpty()) {
      removeDeletedTopics(step);
    }
  }

  private void removeDeletedTopics(Step<ShareRecord> step) {
    ClusterImage now = image.get();
    List<ShareKey> orphans =
        table.keys().stream().filter(key -> !key.existsIn(now)).limit(TOMBSTONES_AT_ONCE).toList();
    orphans.forEach(key -> step.commit(List.of(new Tombstone(key)), done -> {}));
    if (orphans.size() == TOMBSTONES_AT_ONCE) {
      step.commit(List.of(), this::removeDeletedTopics);
    }
  }

  @Override
  public OptionalLong nextDeadlineMs() {
    return OptionalLong.of(pruning.nextDeadlineMs());
  }

  @Override
  public void onTick(Step<ShareRecord> step) {
    pruning.onTick(step);
  }
}
