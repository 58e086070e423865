package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;
import static io.gofka.simulation.World.SECONDS;

import io.gofka.client.GofkaException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.Member;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The member of one process. It has one request under way: a join, a sync or a heartbeat. It keeps
 * its partitions through a round, and learns that it has lost them only from the coordinator.
 */
final class SimulatedMember implements Member {
  private static final long HEARTBEAT_MICROS = SECONDS;
  private static final long RETRY_MICROS = 100 * MILLIS;
  private static final int NO_GENERATION = -1;

  /** One stay of a partition with this member. */
  private static final class Stay {
    boolean isRevoked;
  }

  private final SimulatedProcess process;
  private final SimulatedCluster cluster;
  private final SimulatedGroup group;
  private final Set<String> topics;
  private final Optional<String> instanceId;
  private final Listener listener;
  private final Map<TopicPartition, Stay> held = new TreeMap<>();
  private String memberId = "";
  private int generationId = NO_GENERATION;
  private int joinedGenerationId = NO_GENERATION;
  private Set<TopicPartition> claimed = Set.of();
  private Assigned assigned;
  private boolean isStable;
  private boolean mustJoinAgain;
  private boolean hasEnded;
  private long askedMicros;
  private long confirmedUntilMicros;

  /** Counts what it has begun; answers and timers of an earlier turn are ignored. */
  private int turn;

  SimulatedMember(
      SimulatedProcess process,
      SimulatedCluster cluster,
      Set<String> topics,
      Optional<String> instanceId,
      Listener listener) {
    this.process = process;
    this.cluster = cluster;
    this.group = cluster.group();
    this.topics = new TreeSet<>(topics);
    this.instanceId = instanceId;
    this.listener = listener;
    later(0, this::join);
  }

  SimulatedGroup.Identity identity() {
    return new SimulatedGroup.Identity(memberId, generationId);
  }

  /** Whether a process with its instance id has taken its partitions, and it doesn't know yet. */
  boolean isFormerOwner() {
    return process.isAlive() && !held.isEmpty() && group.hasFenced(memberId);
  }

  /** Tells whether it has had these partitions without a break since this call. */
  BooleanSupplier keeps(Set<TopicPartition> partitions) {
    List<Stay> stays = partitions.stream().map(held::get).toList();
    return () -> !stays.contains(null) && stays.equals(partitions.stream().map(held::get).toList());
  }

  @Override
  public boolean isConfirmed() {
    return cluster.world().nowMicros() < confirmedUntilMicros;
  }

  private void confirm() {
    confirmedUntilMicros = askedMicros + SimulatedGroup.SESSION_MICROS;
  }

  @Override
  public void joinAgain() {
    mustJoinAgain = true;
    if (isStable) {
      isStable = false;
      later(0, this::join);
    }
  }

  private void join() {
    isStable = false;
    mustJoinAgain = false;
    claimed = new TreeSet<>(held.keySet());
    var joined = new Joined(memberId, topics, claimed, generationId, listener.userData());
    ask(
        () -> {
          Future<SimulatedGroup.Round> round = group.join(joined, instanceId);
          process.onEffect("joins");
          return round;
        },
        this::onJoined,
        this::join);
  }

  private void onJoined(SimulatedGroup.Round round) {
    SimulatedGroup.Identity next = round.identity();
    if (next.generationId() > joinedGenerationId + 1) {
      lose();
    }
    memberId = next.memberId();
    joinedGenerationId = next.generationId();
    Optional<Map<String, Assigned>> assignments =
        Optional.of(round.members()).filter(members -> !members.isEmpty()).map(this::assign);
    ask(
        () -> {
          Future<Assigned> own = group.sync(next, assignments);
          process.onEffect("syncs");
          return own;
        },
        this::onSynced,
        this::join);
  }

  private Map<String, Assigned> assign(List<Joined> members) {
    Map<String, Integer> partitions = new TreeMap<>();
    cluster
        .shapes(members.stream().flatMap(member -> member.topics().stream()).distinct().toList())
        .forEach((topic, shape) -> partitions.put(topic, shape.partitions()));
    return listener.assign(members, partitions);
  }

  private void onSynced(Assigned own) {
    process.trace("is " + memberId + " with " + new TreeSet<>(own.partitions()));
    confirm();
    generationId = joinedGenerationId;
    assigned = own;
    Map<TopicPartition, Stay> revoked = new TreeMap<>(held);
    revoked.keySet().removeAll(own.partitions());
    revoked.values().removeIf(stay -> stay.isRevoked);
    revoked.values().forEach(stay -> stay.isRevoked = true);
    isStable = true;
    later(HEARTBEAT_MICROS, this::heartbeat);
    if (!revoked.isEmpty()) {
      listener
          .onRevoked(new TreeSet<>(revoked.keySet()))
          .onComplete(done -> process.onLoop(() -> release(revoked)));
    }
    start();
    maybeJoinAgain();
  }

  /** Others get what it has claimed only after it has joined without it. */
  private void maybeJoinAgain() {
    boolean hasGivenAway =
        held.values().stream().noneMatch(stay -> stay.isRevoked)
            && !held.keySet().containsAll(claimed);
    if (isStable && (mustJoinAgain || hasGivenAway)) {
      joinAgain();
    }
  }

  /** A partition that comes back while it is being revoked begins again afterwards. */
  private void start() {
    Set<TopicPartition> running = new TreeSet<>(assigned.partitions());
    running.forEach(partition -> held.putIfAbsent(partition, new Stay()));
    running.removeIf(partition -> held.get(partition).isRevoked);
    listener.onAssigned(new Assigned(running, assigned.userData()));
  }

  private void release(Map<TopicPartition, Stay> revoked) {
    if (!hasEnded && held.entrySet().removeAll(revoked.entrySet())) {
      if (!Collections.disjoint(assigned.partitions(), revoked.keySet())) {
        start();
      }
      maybeJoinAgain();
    }
  }

  private void heartbeat() {
    SimulatedGroup.Identity own = identity();
    ask(
        () -> group.heartbeat(own),
        known -> {
          confirm();
          later(HEARTBEAT_MICROS, this::heartbeat);
        },
        this::heartbeat);
  }

  private <T> void ask(Supplier<Future<T>> request, Consumer<T> onAnswer, Runnable again) {
    int own = ++turn;
    askedMicros = cluster.world().nowMicros();
    process
        .ask(SimulatedProcess.Peer.GROUP, request)
        .onComplete(
            outcome -> {
              if (own != turn || hasEnded) {
                return;
              }
              if (outcome.succeeded()) {
                onAnswer.accept(outcome.result());
              } else {
                onRefused((GofkaException) outcome.cause(), again);
              }
            });
  }

  private void onRefused(GofkaException refusal, Runnable again) {
    ErrorCode error = refusal.code().map(ErrorCode::valueOf).orElse(ErrorCode.REQUEST_TIMED_OUT);
    switch (error) {
      case REQUEST_TIMED_OUT -> later(RETRY_MICROS, again);
      case REBALANCE_IN_PROGRESS -> join();
      case FENCED_INSTANCE_ID -> {
        hasEnded = true;
        lose();
        listener.onFailure(refusal);
      }
      default -> {
        isStable = false;
        memberId = error == ErrorCode.UNKNOWN_MEMBER_ID ? "" : memberId;
        generationId = NO_GENERATION;
        later(RETRY_MICROS, this::join);
        lose();
      }
    }
  }

  private void lose() {
    Set<TopicPartition> lost = new TreeSet<>(held.keySet());
    held.clear();
    if (!lost.isEmpty()) {
      process.trace("has lost " + lost);
      listener.onLost(lost);
    }
  }

  private void later(long delayMicros, Runnable step) {
    int own = ++turn;
    process.after(
        delayMicros,
        () -> {
          if (own == turn && !hasEnded) {
            step.run();
          }
        });
  }

  @Override
  public Future<Void> leave() {
    close();
    if (instanceId.isPresent()) {
      return Future.succeededFuture();
    }
    return process
        .<Void>write(
            SimulatedProcess.Peer.GROUP,
            () -> {
              group.leave(memberId);
              process.onEffect("leaves");
              return Future.succeededFuture();
            })
        .otherwiseEmpty();
  }

  void close() {
    hasEnded = true;
    held.clear();
  }
}
