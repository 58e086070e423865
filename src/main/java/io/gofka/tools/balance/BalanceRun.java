package io.gofka.tools.balance;

import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.MovingPartition;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.balance.BalancePlan.Move;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Executes a plan in batches: starts the moves of a batch, waits until they are complete, and
 * elects the new preferred leaders. A partition that has changed since it was planned is left as it
 * is. When the run is stopped, moves under way are cancelled, so that every partition is at its old
 * or its new place; it also stops when another client cancels one. Throttles are removed in any
 * case, or the listener is told.
 *
 * <p>Confined to one thread, which it blocks, except for {@link #stop}.
 */
public final class BalanceRun {
  /**
   * Limits of the execution.
   *
   * @param maxPartitions number of partitions that are copied at the same time
   * @param bytesPerSecond maximum copy rate of each broker; {@link #UNLIMITED} for no limit
   */
  public record Settings(int maxPartitions, long bytesPerSecond) {
    public static final long UNLIMITED = Long.MAX_VALUE;
    public static final int DEFAULT_BATCH = 20;
    public static final int DEFAULT_THROTTLE_MIB = 50;
    public static final long MAX_THROTTLE_MIB = Long.MAX_VALUE >> 20;

    /**
     * @param throttleMib MiB per second, up to {@link #MAX_THROTTLE_MIB}; 0 for no limit
     */
    public static Settings ofMib(int maxPartitions, long throttleMib) {
      return new Settings(maxPartitions, throttleMib == 0 ? UNLIMITED : throttleMib << 20);
    }

    public boolean limited() {
      return bytesPerSecond != UNLIMITED;
    }
  }

  /** Is told the progress, on the thread of the run. */
  public interface Listener {
    /**
     * @param number from 1 to {@code count}
     */
    void onBatch(int number, int count, List<Move> batch);

    /** Called after each look at a batch that is not complete. */
    void onWaiting(int moved, int all);

    void onCancelling(int partitions);

    /** A throttle may still be set, also if the run then fails. */
    void onThrottleLeft(String why);
  }

  /**
   * The result.
   *
   * @param moved number of partitions that were moved
   * @param refused partitions that were not moved, with the reason, unless the run was stopped
   */
  public record Outcome(int moved, Map<TopicPartition, String> refused, boolean stopped) {}

  private static final long POLL_MS = 500;

  /** A broker learns of a completed move a moment after the controller. */
  private static final int MAX_LOOKS_AT_RESULT = 6;

  private final Tools tools;
  private final Settings settings;
  private final Listener listener;
  private final Map<TopicPartition, String> refused = new TreeMap<>();
  private int moved;
  private volatile boolean stopped;

  public BalanceRun(Tools tools, Settings settings, Listener listener) {
    this.tools = tools;
    this.settings = settings;
    this.listener = listener;
  }

  /** Starts no further moves and cancels those under way. Can be called from any thread. */
  public void stop() {
    stopped = true;
  }

  public Outcome carryOut(BalancePlan plan) throws InterruptedException {
    List<List<Move>> batches = plan.batches(settings.maxPartitions());
    for (int i = 0; i < batches.size() && !stopped; i++) {
      listener.onBatch(i + 1, batches.size(), batches.get(i));
      carryOut(stillHarmless(stillPossible(batches.get(i))));
    }
    return new Outcome(moved, refused, stopped);
  }

  private Map<TopicPartition, PartitionLayout> partitions() {
    Map<TopicPartition, PartitionLayout> states = new HashMap<>();
    tools.partitions().list().await().indefinitely().forEach(it -> states.put(it.partition(), it));
    return states;
  }

  private List<Move> stillPossible(List<Move> batch) {
    Map<TopicPartition, PartitionLayout> states = partitions();
    List<Move> possible = new ArrayList<>();
    for (Move move : batch) {
      objection(move, states.get(move.partition()))
          .ifPresentOrElse(why -> refused.put(move.partition(), why), () -> possible.add(move));
    }
    return possible;
  }

  /** Producers have gone on writing since the plan was made, and settings may have changed. */
  private List<Move> stillHarmless(List<Move> batch) {
    if (batch.stream().allMatch(move -> move.added().isEmpty())) {
      return batch;
    }
    Destinations now = Destinations.read(tools).await().indefinitely();
    Map<TopicPartition, Long> sizes = now.disks().partitionSizes();
    Map<Integer, Long> incoming = new HashMap<>();
    List<Move> harmless = new ArrayList<>();
    for (Move move : batch) {
      long bytes = sizes.getOrDefault(move.partition(), move.bytes());
      List<Integer> full =
          move.added().stream()
              .filter(id -> incoming.getOrDefault(id, 0L) + bytes > now.roomBytes(id))
              .toList();
      Optional<String> objection =
          move.added().stream()
              .flatMap(id -> byRetention(now.retention(), move, id).stream())
              .findFirst()
              .or(() -> full.isEmpty() ? Optional.empty() : Optional.of(now.noRoomOn(full)));
      if (objection.isPresent()) {
        refused.put(move.partition(), objection.get());
      } else {
        move.added().forEach(id -> incoming.merge(id, bytes, Long::sum));
        harmless.add(move);
      }
    }
    return harmless;
  }

  private static Optional<String> byRetention(RetentionGuard guard, Move move, int to) {
    return guard
        .whyUnknown(move.from(), to)
        .or(() -> guard.objection(move.partition().topic(), move.from(), to));
  }

  private static Optional<String> objection(Move move, PartitionLayout state) {
    if (state == null || !state.replicas().equals(move.from())) {
      return Optional.of(whereIs(state) + " since the plan was made");
    }
    List<Integer> staying = state.isr().stream().filter(move.to()::contains).toList();
    return move.added().isEmpty() && staying.size() < Math.min(state.isr().size(), move.to().size())
        ? Optional.of("only " + staying + " of " + move.to() + " are in sync")
        : Optional.empty();
  }

  private static String whereIs(PartitionLayout state) {
    return state == null ? "it was deleted" : "it is on " + state.replicas();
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
    Set<Integer> unthrottled = Set.of();
    try {
      unthrottled = tools.throttle().set(copying, settings.bytesPerSecond()).await().indefinitely();
      move(batch);
    } finally {
      release(copying, unthrottled);
    }
  }

  /** A failure here must not hide how the batch has ended. */
  private void release(List<MovingPartition> copying, Set<Integer> unthrottled) {
    Set<String> topics = new TreeSet<>();
    Set<Integer> brokers = new TreeSet<>();
    for (MovingPartition move : copying) {
      topics.add(move.partition().topic());
      brokers.addAll(move.from());
      brokers.addAll(move.added());
    }
    try {
      Set<Integer> left =
          new TreeSet<>(tools.throttle().remove(topics, brokers).await().indefinitely());
      left.removeAll(unthrottled);
      left.forEach(id -> listener.onThrottleLeft("broker " + id + " doesn't answer"));
    } catch (RuntimeException failure) {
      listener.onThrottleLeft(String.valueOf(failure.getMessage()));
    }
  }

  private void move(List<Move> batch) throws InterruptedException {
    Map<TopicPartition, Optional<List<Integer>>> targets = new HashMap<>();
    Map<TopicPartition, Move> underWay = new TreeMap<>();
    Map<TopicPartition, Move> done = new TreeMap<>();
    for (Move move : batch) {
      if (move.isElection()) {
        done.put(move.partition(), move);
      } else {
        targets.put(move.partition(), Optional.of(move.to()));
        underWay.put(move.partition(), move);
      }
    }
    if (!targets.isEmpty()) {
      Map<TopicPartition, ApiException> refusals =
          tools.partitions().reassign(targets).await().indefinitely();
      refusals.forEach(this::note);
      underWay.keySet().removeAll(refusals.keySet());
      awaitMoves(underWay);
      verify(underWay.values()).forEach(move -> done.put(move.partition(), move));
    }
    if (!done.isEmpty()) {
      elect(done);
    }
  }

  /** A move is complete even if its preferred leader can't lead at the moment. */
  private void elect(Map<TopicPartition, Move> done) {
    moved += done.size();
    tools
        .partitions()
        .electPreferred(List.copyOf(done.keySet()))
        .await()
        .indefinitely()
        .forEach(
            (partition, why) -> {
              if (done.get(partition).isElection()) {
                moved--;
                note(partition, why);
              } else if (why.errorCode() != ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE) {
                note(partition, why);
              }
            });
  }

  private void note(TopicPartition partition, ApiException why) {
    refused.put(partition, why.errorCode() + ": " + why.getMessage());
  }

  private void awaitMoves(Map<TopicPartition, Move> underWay) throws InterruptedException {
    Map<TopicPartition, Move> left = new TreeMap<>(underWay);
    while (true) {
      left.keySet().retainAll(tools.partitions().moving().await().indefinitely());
      if (left.isEmpty()) {
        return;
      }
      if (stopped) {
        listener.onCancelling(left.size());
        undo(left);
        return;
      }
      listener.onWaiting(underWay.size() - left.size(), underWay.size());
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
    Cancellation.cancel(tools, left.keySet())
        .await()
        .indefinitely()
        .forEach(
            (partition, why) -> {
              before.remove(partition);
              if (why.errorCode() != ErrorCode.NO_REASSIGNMENT_IN_PROGRESS) {
                note(partition, why);
              }
            });
    if (!before.isEmpty()) {
      tools.partitions().reassign(before).await().indefinitely();
    }
  }

  /** The completed moves. Others were cancelled by another client, or their topic deleted. */
  private List<Move> verify(Collection<Move> started) throws InterruptedException {
    Map<TopicPartition, PartitionLayout> states = partitions();
    for (int i = 1; i < MAX_LOOKS_AT_RESULT && !stopped && !allThere(started, states); i++) {
      Thread.sleep(POLL_MS);
      states = partitions();
    }
    List<Move> there = new ArrayList<>();
    boolean cancelled = false;
    for (Move move : started) {
      PartitionLayout state = states.get(move.partition());
      if (state != null && state.replicas().equals(move.to())) {
        there.add(move);
      } else if (!stopped) {
        refused.put(move.partition(), whereIs(state) + ", not on " + move.to());
        cancelled |= state != null && Collections.disjoint(state.replicas(), move.added());
      }
    }
    if (cancelled) {
      stop();
    }
    return there;
  }

  private static boolean allThere(
      Collection<Move> moves, Map<TopicPartition, PartitionLayout> states) {
    return moves.stream()
        .filter(move -> states.containsKey(move.partition()))
        .allMatch(move -> states.get(move.partition()).replicas().equals(move.to()));
  }
}
