package io.gofka.coordinator.share.state;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.runtime.Step;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.log.message.DeleteRecordsBefore.Deleted;
import io.gofka.log.message.DeleteRecordsBefore.Deletion;
import io.gofka.log.message.LogAddresses;
import java.util.List;

/**
 * Keeps one partition of {@code __share_group_state} short. Deletes the records before the oldest
 * snapshot that is needed, and writes old snapshots again so that a share partition with few
 * changes doesn't prevent that.
 */
final class LogPruning {
  /** Snapshots that are written before waiting for the log, so that other writes get a turn. */
  static final int SNAPSHOTS_AT_ONCE = 100;

  private static final int DELETE_TIMEOUT_MS = 30_000;

  private final StateTable table;
  private final ShareCoordinatorSettings settings;
  private final TopicIdPartition partition;
  private final int shard;
  private long snapshotsDueMs;
  private long pruneDueMs;

  /** The end of the log one interval ago; snapshots below it are cold. */
  private long coldBelow;

  private boolean rewriting;

  /**
   * The first offset that was needed one interval ago. The delay lets the snapshots that replace
   * the deleted records reach the disk: a power failure must not take both.
   */
  private long deletableBelow;

  private long deletedBelow;

  LogPruning(
      StateTable table, ShareCoordinatorSettings settings, TopicIdPartition partition, int shard) {
    this.table = table;
    this.settings = settings;
    this.partition = partition;
    this.shard = shard;
  }

  void onLoaded(long nowMs) {
    snapshotsDueMs = nowMs + settings.coldSnapshotIntervalMs();
    pruneDueMs = nowMs + settings.pruneIntervalMs();
    coldBelow = table.endOffset();
    deletableBelow = table.firstNeededOffset();
  }

  long nextDeadlineMs() {
    return Math.min(snapshotsDueMs, pruneDueMs);
  }

  void onTick(Step<ShareRecord> step) {
    if (step.nowMs() >= snapshotsDueMs) {
      snapshotsDueMs = step.nowMs() + settings.coldSnapshotIntervalMs();
      long below = coldBelow;
      coldBelow = table.endOffset();
      if (!rewriting && isWorthRewriting()) {
        rewrite(step, below);
      }
    }
    if (step.nowMs() >= pruneDueMs) {
      pruneDueMs = step.nowMs() + settings.pruneIntervalMs();
      maybeDelete(step, deletableBelow);
      long firstNeeded = table.firstNeededOffset();
      // The table is ahead of the log: its snapshots replace nothing before they are committed.
      step.commit(List.of(), committed -> deletableBelow = firstNeeded);
    }
  }

  /** Only if that at least halves the log; so nothing is written while all groups are idle. */
  private boolean isWorthRewriting() {
    return table.endOffset() - table.firstNeededOffset() > 2L * table.keys().size();
  }

  private void rewrite(Step<ShareRecord> step, long below) {
    rewriting = table.firstNeededOffset() < below;
    if (!rewriting) {
      return;
    }
    for (int i = 0; i < SNAPSHOTS_AT_ONCE && table.firstNeededOffset() < below; i++) {
      ShareKey key = table.keys().iterator().next();
      StateTable.Entry entry = table.get(key).orElseThrow();
      // One write for each, because several large snapshots may not fit into a batch.
      step.commit(List.of(entry.nextSnapshot(key, entry.state(), step.timestampMs())), done -> {});
    }
    step.commit(List.of(), committed -> rewrite(committed, below));
  }

  private void maybeDelete(Step<ShareRecord> step, long below) {
    if (below <= deletedBelow) {
      return;
    }
    step.ask(
        LogAddresses.LOG_DELETE_RECORDS.at(shard),
        new DeleteRecordsBefore(List.of(new Deletion(partition, below)), DELETE_TIMEOUT_MS),
        new Step.Reply<>() {
          @Override
          public void answered(Step<ShareRecord> later, List<Deleted> results) {
            if (results.get(0).error() == ErrorCode.NONE) {
              deletedBelow = Math.max(deletedBelow, below);
            } else {
              failed(later, results.get(0).error());
            }
          }

          @Override
          public void failed(Step<ShareRecord> later, ErrorCode error) {
            later.report(
                "Deleting the records of %s below offset %s ended with %s; it will be tried again"
                    .formatted(partition, below, error));
          }
        });
  }
}
