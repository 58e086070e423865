package io.gofka.cli.cluster;

import io.gofka.cli.balance.BalancePlan;
import io.gofka.cli.balance.BalancePlan.Move;
import io.gofka.cli.text.Bytes;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.admin.MovingPartition;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Executes a plan in batches: starts the moves of a batch, waits until they are complete, and
 * elects the new preferred leaders. When it is stopped, moves under way are cancelled, so that
 * every partition is at its old or its new place. Throttles are removed in any case.
 *
 * <p>Confined to the thread of the command, which it blocks, except for {@link #stop}.
 */
final class BalanceRun {
  /**
   * Limits of the execution.
   *
   * @param maxPartitions number of partitions that are copied at the same time
   * @param bytesPerSecond maximum copy rate of each broker; {@link #UNLIMITED} for no limit
   */
  record Settings(int maxPartitions, long bytesPerSecond) {
    static final long UNLIMITED = Long.MAX_VALUE;

    boolean limited() {
      return bytesPerSecond != UNLIMITED;
    }
  }

  /**
   * The result.
   *
   * @param moved number of partitions that were moved
   * @param refused partitions that were not moved, with the reason, unless the run was stopped
   */
  record Outcome(int moved, Map<TopicPartition, String> refused, boolean stopped) {}

  static final long POLL_MS = 500;

  /** Time between progress messages for a long batch. */
  static final long PROGRESS_MS = 5_000;

  private final ClientAdmin admin;
  private final Settings settings;
  private final Consumer<String> progress;
  private final Map<TopicPartition, String> refused = new TreeMap<>();
  private final Clock clock;
  private int moved;
  private long toldMs;
  private volatile boolean stopped;

  /**
   * @param progress receives messages for users
   * @param clock only its monotonic time is used
   */
  BalanceRun(ClientAdmin admin, Settings settings, Consumer<String> progress, Clock clock) {
    this.admin = admin;
    this.settings = settings;
    this.progress = progress;
    this.clock = clock;
  }

  /** Starts no further moves and cancels those under way. Can be called from any thread. */
  void stop() {
    stopped = true;
  }

  Outcome carryOut(BalancePlan plan) throws InterruptedException {
    List<List<Move>> batches = plan.batches(settings.maxPartitions());
    for (int i = 0; i < batches.size() && !stopped; i++) {
      progress.accept(title(i + 1, batches.size(), batches.get(i)));
      toldMs = clock.nowMs();
      carryOut(batches.get(i));
    }
    return new Outcome(moved, refused, stopped);
  }

  private String title(int number, int count, List<Move> batch) {
    long bytes = batch.stream().mapToLong(Move::copiedBytes).sum();
    String limit =
        settings.limited() && bytes > 0
            ? ", at most %s/s for each broker".formatted(Bytes.text(settings.bytesPerSecond()))
            : "";
    return String.format(
        Locale.ROOT,
        "Batch %d of %d: %d partitions, %s to copy%s",
        number,
        count,
        batch.size(),
        Bytes.text(bytes),
        limit);
  }

  /** Copying takes minutes; a message shows that there is progress. */
  private void maybeReportProgress(int moving, int all) {
    long now = clock.nowMs();
    if (now - toldMs >= PROGRESS_MS) {
      toldMs = now;
      progress.accept(
          String.format(Locale.ROOT, "  %d of %d partitions are moved", all - moving, all));
    }
  }

  private void carryOut(List<Move> batch) throws InterruptedException {
    List<MovingPartition> copying =
        batch.stream()
            .filter(move -> !move.added().isEmpty())
            .map(move -> new MovingPartition(move.partition(), move.from(), move.added()))
            .toList();
    if (!settings.limited() || copying.isEmpty()) {
      move(batch);
      return;
    }
    try {
      admin.throttle(copying, settings.bytesPerSecond()).await().indefinitely();
      move(batch);
    } finally {
      release(copying);
    }
  }

  /** A failure here must not hide how the batch has ended. */
  private void release(List<MovingPartition> copying) {
    Set<String> topics = new TreeSet<>();
    Set<Integer> brokers = new TreeSet<>();
    for (MovingPartition move : copying) {
      topics.add(move.partition().topic());
      brokers.addAll(move.from());
      brokers.addAll(move.added());
    }
    admin.removeThrottle(topics, brokers).onFailure().recoverWithNull().await().indefinitely();
  }

  private void move(List<Move> batch) throws InterruptedException {
    Map<TopicPartition, Optional<List<Integer>>> targets = new HashMap<>();
    Map<TopicPartition, Move> underWay = new TreeMap<>();
    for (Move move : batch) {
      targets.put(move.partition(), Optional.of(move.to()));
      underWay.put(move.partition(), move);
    }
    Map<TopicPartition, ApiException> refusals = admin.reassign(targets).await().indefinitely();
    note(refusals);
    underWay.keySet().removeAll(refusals.keySet());
    awaitMoves(underWay);
    List<TopicPartition> there = verify(batch);
    if (!there.isEmpty()) {
      note(admin.electPreferred(there).await().indefinitely());
    }
  }

  private void note(Map<TopicPartition, ApiException> refusals) {
    refusals.forEach(
        (partition, why) -> refused.put(partition, why.errorCode() + ": " + why.getMessage()));
  }

  private void awaitMoves(Map<TopicPartition, Move> underWay) throws InterruptedException {
    Map<TopicPartition, Move> left = new TreeMap<>(underWay);
    while (true) {
      left.keySet().retainAll(admin.moving().await().indefinitely());
      if (left.isEmpty()) {
        return;
      }
      if (stopped) {
        progress.accept("Cancelling the moves of " + left.size() + " partitions");
        undo(left);
        return;
      }
      maybeReportProgress(left.size(), underWay.size());
      Thread.sleep(POLL_MS);
    }
  }

  /**
   * Moves that have completed meanwhile needn't be cancelled. For the others, the cluster has lost
   * the original order of the replicas and so the preferred leader, which is restored here.
   */
  private void undo(Map<TopicPartition, Move> left) {
    Map<TopicPartition, Optional<List<Integer>>> before = new HashMap<>();
    left.forEach((partition, move) -> before.put(partition, Optional.of(move.from())));
    before.keySet().removeAll(cancel(admin, left.keySet()).keySet());
    if (!before.isEmpty()) {
      admin.reassign(before).await().indefinitely();
    }
  }

  /** Cancels moves, and returns those that the cluster has not cancelled, with the reasons. */
  static Map<TopicPartition, ApiException> cancel(ClientAdmin admin, Set<TopicPartition> moving) {
    Map<TopicPartition, Optional<List<Integer>>> none = new HashMap<>();
    moving.forEach(partition -> none.put(partition, Optional.empty()));
    return admin.reassign(none).await().indefinitely();
  }

  /** A move may have been cancelled by another client, or its topic deleted. */
  private List<TopicPartition> verify(List<Move> batch) {
    Map<TopicPartition, List<Integer>> replicas = new HashMap<>();
    for (PartitionLayout layout : admin.partitions().await().indefinitely()) {
      replicas.put(layout.partition(), layout.replicas());
    }
    List<TopicPartition> there = new ArrayList<>();
    for (Move move : batch) {
      List<Integer> now = replicas.get(move.partition());
      if (move.to().equals(now)) {
        there.add(move.partition());
      } else if (!stopped) {
        String where = now == null ? "it was deleted" : "it is on " + now;
        refused.putIfAbsent(move.partition(), where + ", not on " + move.to());
      }
    }
    moved += there.size();
    return there;
  }
}
