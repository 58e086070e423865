package io.gofka.log.shard.replication;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.report.ShardStopped;
import io.gofka.log.report.StartCheck.Verdict;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.bus.Loop;
import io.gofka.protocol.message.ReportReplicasCommand;
import io.gofka.protocol.message.ReportReplicasCommand.ReplicaLogReport;
import io.gofka.protocol.message.ReportReplicasCommand.ReplicaLoss;
import io.gofka.protocol.message.ReportReplicasCommand.ReportedEpoch;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Tells the active controller which of a shard's replicas may lack committed records, and what the
 * logs of partitions without a leader have. One command is on its way at a time.
 */
public final class ShardReports {
  private static final Logger LOG = Loggers.of(ShardReports.class);

  /** Reports are repeated, because a new active controller lacks them, and waits end with time. */
  private static final long REPEAT_MS = 2_000;

  private static final long RETRY_MS = 200;

  private static final int MAX_PARTITIONS_PER_COMMAND = 500;

  /** Records of earlier epochs count as equal on all replicas, as deleted records do. */
  private static final int MAX_EPOCHS = 100;

  private static final int AT_START = -1;
  private static final int NO_ELECTION = -1;

  private final PartitionTable table;
  private final Loop loop;
  private final UnopenedLogs unopened;
  private final Set<ShardPartition> due = new LinkedHashSet<>();
  private final Set<ShardPartition> repeated = new LinkedHashSet<>();
  private final Set<ShardPartition> emptying = new HashSet<>();

  /** False until the losses of the start are reported, and on a single node. */
  private boolean started;

  private boolean sending;
  private boolean repeatDue;

  public ShardReports(PartitionTable table, Loop loop, UnopenedLogs unopened) {
    this.table = table;
    this.loop = loop;
    this.unopened = unopened;
  }

  /**
   * @param committed called when the metadata has the losses
   */
  void start(SortedMap<TopicIdPartition, Verdict> verdicts, Runnable committed) {
    List<ReplicaLoss> losses = new ArrayList<>();
    verdicts.forEach((id, verdict) -> losses.add(loss(id, AT_START, verdict == Verdict.LOST)));
    commit(
        losses,
        0,
        () -> {
          started = true;
          committed.run();
        });
  }

  private void commit(List<ReplicaLoss> losses, int from, Runnable committed) {
    if (from == losses.size()) {
      committed.run();
      return;
    }
    int to = Math.min(losses.size(), from + MAX_PARTITIONS_PER_COMMAND);
    ask(
        new ReportReplicasCommand().losses(List.copyOf(losses.subList(from, to))),
        () -> commit(losses, to, committed),
        failure -> {
          if (failure instanceof ApiException refused
              && refused.errorCode() == ErrorCode.UNSUPPORTED_VERSION) {
            committed.run(); // That controller trusts no replica after an unclean stop.
          } else if (!table.isStopping()) {
            LOG.info(
                "Shard {} waits for the active controller: {}",
                table.shard(),
                failure.getMessage());
            loop.after(RETRY_MS, () -> commit(losses, from, committed));
          }
        });
  }

  /**
   * Whether a follower may empty its log to copy it again. A replica of the last known ELR asks to
   * leave that list first, because an election would trust its log.
   */
  boolean mayEmpty(ShardPartition partition) {
    if (!started || !partition.image().lastKnownElr().contains(table.brokerId())) {
      return true;
    }
    emptying.add(partition);
    update(partition);
    return false;
  }

  /** To be called when the partition, or the state of its log, may have changed. */
  public void update(ShardPartition partition) {
    if (started
        && (!partition.image().hasLeader() || partition.isDown() || emptying.contains(partition))) {
      due.add(partition);
      sendSoon();
    }
  }

  /** Repeats all reports, because an election may have become possible. */
  public void repeat() {
    due.addAll(repeated);
    repeated.clear();
    sendSoon();
  }

  /** To be called when the shard stops, and its logs can't change any more. */
  public void announceEnds() {
    if (!started) {
      return;
    }
    List<ReplicaLogReport> logs = new ArrayList<>();
    for (ShardPartition partition : table.partitions()) {
      ReplicaLogReport log = report(partition, 1).leaderEpoch(NO_ELECTION);
      if (log.endOffset() != 0) {
        logs.add(log);
      }
    }
    loop.announce(ReplicaAddresses.SHARD_STOPPED, new ShardStopped(table.shards().count(), logs));
  }

  private void sendSoon() {
    if (!sending && !due.isEmpty()) {
      sending = true;
      loop.soon(this::send);
    }
  }

  private void send() {
    if (table.isStopping()) {
      return;
    }
    ReportReplicasCommand command = new ReportReplicasCommand();
    Iterator<ShardPartition> next = due.iterator();
    while (next.hasNext()
        && command.losses().size() + command.logs().size() < MAX_PARTITIONS_PER_COMMAND) {
      add(next.next(), command);
      next.remove();
    }
    if (command.losses().isEmpty() && command.logs().isEmpty()) {
      onSent();
    } else {
      ask(command, this::onSent, failure -> onSent());
    }
  }

  private void onSent() {
    sending = false;
    sendSoon();
    if (!repeatDue && !repeated.isEmpty() && !table.isStopping()) {
      repeatDue = true;
      loop.after(
          REPEAT_MS,
          () -> {
            repeatDue = false;
            repeat();
          });
    }
  }

  private void add(ShardPartition partition, ReportReplicasCommand command) {
    PartitionImage state = partition.image();
    int self = table.brokerId();
    boolean wantsToEmpty = emptying.remove(partition) || partition.state() == LogState.OFFLINE;
    if (partition.isGone()) {
      return;
    }
    boolean isElectable = state.isr().contains(self) || state.elr().contains(self);
    boolean isLost = wantsToEmpty && state.hasLeader() && state.lastKnownElr().contains(self);
    boolean isDoubtful =
        partition.isDown() && (isElectable || state.intactReplicas().contains(self));
    if ((isLost || isDoubtful) && !partition.hasSingleReplica()) {
      command.losses().add(loss(partition.id(), state.partitionEpoch(), isLost));
      repeated.add(partition);
    } else if (!state.hasLeader() && !isElectable) {
      if (table.image().isActive(self) && !isChanging(partition)) {
        command.logs().add(report(partition, MAX_EPOCHS));
      }
      repeated.add(partition);
    }
  }

  private static boolean isChanging(ShardPartition partition) {
    return partition.state() == LogState.OPENING
        || partition.appends().isWriting()
        || partition.isBeingTruncated()
        || (partition.state().isWhole()
            && partition.log().durableEndOffset() < partition.log().logEndOffset());
  }

  private ReplicaLogReport report(ShardPartition partition, int maxEpochs) {
    var report =
        new ReplicaLogReport()
            .topicId(partition.id().topicId())
            .partition(partition.id().partition())
            .leaderEpoch(partition.leaderEpoch())
            .endOffset(-1);
    if (!partition.isOpen()) {
      unopened
          .knownEnd(partition.id())
          .ifPresent(
              end ->
                  report
                      .startOffset(end.offset() - 1)
                      .endOffset(end.offset())
                      .epochs(
                          List.of(
                              new ReportedEpoch()
                                  .leaderEpoch(end.lastEpoch())
                                  .startOffset(end.offset() - 1))));
      return report;
    }
    PartitionLog log = partition.log();
    long endOffset = log.comparableEndOffset(log.highWatermark());
    List<ReportedEpoch> epochs =
        log.epochStarts().stream()
            .filter(start -> start.offset() < endOffset)
            .map(
                start ->
                    new ReportedEpoch()
                        .leaderEpoch(start.leaderEpoch())
                        .startOffset(start.offset()))
            .toList();
    int first = Math.max(0, epochs.size() - maxEpochs);
    return report
        .readable(true)
        .continuesBucket(log.tier().continuesBucket())
        .startOffset(first == 0 ? log.logStartOffset() : epochs.get(first).startOffset())
        .endOffset(endOffset)
        .highWatermark(Math.min(log.highWatermark(), endOffset))
        .epochs(epochs.subList(first, epochs.size()));
  }

  private static ReplicaLoss loss(TopicIdPartition id, int partitionEpoch, boolean lost) {
    return new ReplicaLoss()
        .topicId(id.topicId())
        .partition(id.partition())
        .partitionEpoch(partitionEpoch)
        .lost(lost);
  }

  private void ask(ReportReplicasCommand command, Runnable done, Consumer<Throwable> failed) {
    loop.ask(ReplicaAddresses.REPLICA_REPORT, command, result -> done.run(), failed);
  }
}
