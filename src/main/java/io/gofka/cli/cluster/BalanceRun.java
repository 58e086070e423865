package io.gofka.cli.cluster;

import io.gofka.cli.balance.BalancePlan;
import io.gofka.cli.balance.BalancePlan.Move;
import io.gofka.cli.text.Bytes;
import io.gofka.client.admin.ClusterAdmin;
import io.gofka.client.admin.ReplicationThrottle.Copy;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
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
 * <p>Confined to one Vert.x context, except for {@link #stop}.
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

  private final Vertx vertx;
  private final ClusterAdmin admin;
  private final Settings settings;
  private final Consumer<String> progress;
  private final Map<TopicPartition, String> refused = new TreeMap<>();
  private final Clock clock;
  private int moved;
  private long toldMs;
  private volatile boolean stopped;

  /**
   * @param progress receives messages for users
   */
  BalanceRun(Vertx vertx, ClusterAdmin admin, Settings settings, Consumer<String> progress) {
    this(vertx, admin, settings, progress, Clock.SYSTEM);
  }

  /**
   * @param clock only its monotonic time is used
   */
  BalanceRun(
      Vertx vertx, ClusterAdmin admin, Settings settings, Consumer<String> progress, Clock clock) {
    this.vertx = vertx;
    this.admin = admin;
    this.settings = settings;
    this.progress = progress;
    this.clock = clock;
  }

  /** Starts no further moves and cancels those under way. Can be called from any thread. */
  void stop() {
    stopped = true;
  }

  Future<Outcome> carryOut(BalancePlan plan) {
    List<List<Move>> batches = plan.batches(settings.maxPartitions());
    Future<Void> done = Future.succeededFuture();
    for (int i = 0; i < batches.size(); i++) {
      List<Move> batch = batches.get(i);
      int number = i + 1;
      done =
          done.compose(
              before -> {
                if (stopped) {
                  return Future.succeededFuture();
                }
                progress.accept(title(number, batches.size(), batch));
                toldMs = clock.nowMs();
                return carryOut(batch);
              });
    }
    return done.map(all -> new Outcome(moved, refused, stopped));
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

  private Future<Void> carryOut(List<Move> batch) {
    List<Move> copying = batch.stream().filter(move -> !move.added().isEmpty()).toList();
    if (!settings.limited() || copying.isEmpty()) {
      return move(batch);
    }
    List<Copy> copies =
        copying.stream()
            .map(move -> new Copy(move.partition(), move.from(), move.added()))
            .toList();
    return admin
        .throttle()
        .set(copies, settings.bytesPerSecond())
        .compose(held -> move(batch))
        .eventually(() -> release(copies));
  }

  private Future<Void> release(List<Copy> copies) {
    Set<String> topics = new TreeSet<>();
    Set<Integer> brokers = new TreeSet<>();
    for (Copy copy : copies) {
      topics.add(copy.partition().topic());
      brokers.addAll(copy.from());
      brokers.addAll(copy.added());
    }
    return admin.throttle().remove(topics, brokers);
  }

  private Future<Void> move(List<Move> batch) {
    Map<TopicPartition, Optional<List<Integer>>> targets = new HashMap<>();
    Map<TopicPartition, Move> under = new TreeMap<>();
    for (Move move : batch) {
      targets.put(move.partition(), Optional.of(move.to()));
      under.put(move.partition(), move);
    }
    return admin
        .partitions()
        .reassign(targets)
        .onSuccess(
            refusals -> {
              note(refusals);
              under.keySet().removeAll(refusals.keySet());
            })
        .compose(begun -> untilNoneMoves(under, under.size()))
        .compose(ended -> verify(batch))
        .compose(there -> elect(there));
  }

  private void note(Map<TopicPartition, ApiException> refusals) {
    refusals.forEach(
        (partition, why) -> refused.put(partition, why.errorCode() + ": " + why.getMessage()));
  }

  private Future<Void> untilNoneMoves(Map<TopicPartition, Move> under, int all) {
    return admin
        .partitions()
        .moving()
        .compose(
            moving -> {
              Map<TopicPartition, Move> left = new TreeMap<>(under);
              left.keySet().retainAll(moving);
              if (left.isEmpty()) {
                return Future.succeededFuture();
              }
              if (stopped) {
                progress.accept("Cancelling the moves of " + left.size() + " partitions");
                return cancel(left);
              }
              maybeReportProgress(left.size(), all);
              return pause().compose(later -> untilNoneMoves(left, all));
            });
  }

  /**
   * Moves that have completed meanwhile needn't be cancelled. For the others, the cluster has lost
   * the original order of the replicas and so the preferred leader, which is restored here.
   */
  private Future<Void> cancel(Map<TopicPartition, Move> left) {
    Map<TopicPartition, Optional<List<Integer>>> none = new HashMap<>();
    left.keySet().forEach(partition -> none.put(partition, Optional.empty()));
    return admin
        .partitions()
        .reassign(none)
        .compose(
            ended -> {
              Map<TopicPartition, Optional<List<Integer>>> before = new HashMap<>();
              left.forEach((partition, move) -> before.put(partition, Optional.of(move.from())));
              before.keySet().removeAll(ended.keySet());
              return before.isEmpty()
                  ? Future.succeededFuture()
                  : admin.partitions().reassign(before);
            })
        .mapEmpty();
  }

  private Future<Void> pause() {
    Promise<Void> over = Promise.promise();
    vertx.setTimer(POLL_MS, id -> over.complete());
    return over.future();
  }

  /** A move may have been cancelled by another client, or its topic deleted. */
  private Future<List<TopicPartition>> verify(List<Move> batch) {
    return admin
        .partitions()
        .describe()
        .map(
            states -> {
              Map<TopicPartition, List<Integer>> replicas = new HashMap<>();
              states.forEach(state -> replicas.put(state.partition(), state.replicas()));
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
            });
  }

  private Future<Void> elect(List<TopicPartition> there) {
    return there.isEmpty()
        ? Future.succeededFuture()
        : admin.partitions().electPreferred(there).onSuccess(this::note).mapEmpty();
  }
}
