package io.gofka.streams.simulation;

import static io.gofka.simulation.World.SECONDS;

import io.gofka.client.GofkaException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.simulation.Violation;
import io.gofka.simulation.World;
import io.gofka.streams.access.Member;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The coordinator of a classic group: sessions, static members (KIP-345), and rounds of joining and
 * syncing. It checks that a partition moves only after its owner has joined without it (KIP-429).
 */
final class SimulatedGroup {
  static final long SESSION_MICROS = 10 * SECONDS;

  private static final Member.Assigned NOTHING = new Member.Assigned(Set.of(), new byte[0]);

  record Identity(String memberId, int generationId) {}

  /**
   * @param members empty but for the member that is to assign
   */
  record Round(Identity identity, List<Member.Joined> members) {}

  private enum State {
    JOINING,
    SYNCING,
    STABLE
  }

  private final World world;
  private final Map<String, Seat> seats = new LinkedHashMap<>();
  private final Set<String> fencedIds = new HashSet<>();
  private State state = State.STABLE;
  private List<Member.Joined> round = List.of();
  private Seat leader;
  private int generationId;
  private int lastMemberNumber;

  SimulatedGroup(World world) {
    this.world = world;
  }

  int generationId() {
    return generationId;
  }

  boolean isStableWith(int members) {
    return state == State.STABLE && seats.size() == members;
  }

  boolean hasFenced(String memberId) {
    return fencedIds.contains(memberId);
  }

  /** Whether it may commit offsets. */
  boolean isCurrent(Identity member) {
    return seats.containsKey(member.memberId()) && member.generationId() == generationId;
  }

  /**
   * @param joined without a member id at first
   */
  Future<Round> join(Member.Joined joined, Optional<String> instanceId) {
    boolean isNew = joined.memberId().isEmpty();
    if (!isNew && !seats.containsKey(joined.memberId())) {
      return unknown(joined.memberId());
    }
    Optional<Seat> earlier =
        seats.values().stream()
            .filter(seat -> isNew && instanceId.isPresent() && seat.instanceId.equals(instanceId))
            .findFirst();
    Seat seat =
        isNew ? earlier.orElseGet(() -> new Seat(instanceId)) : seats.get(joined.memberId());
    if (earlier.isPresent()) {
      seats.remove(seat.id);
      fencedIds.add(seat.id);
      seat.refuseWaiting(ErrorCode.FENCED_INSTANCE_ID);
    }
    if (isNew) {
      seat.id = "member-" + ++lastMemberNumber;
      seats.put(seat.id, seat);
    }
    seat.joined =
        new Member.Joined(
            seat.id, joined.topics(), joined.owned(), joined.generation(), joined.userData());
    seat.onHeard();
    if (earlier.isPresent() && state == State.STABLE) {
      return Future.succeededFuture(new Round(new Identity(seat.id, generationId), List.of()));
    }
    seat.refuseWaiting(ErrorCode.REBALANCE_IN_PROGRESS);
    Promise<Round> joining = Promise.promise();
    seat.joining = joining;
    rebalance();
    return joining.future();
  }

  /** Also for the leader, which sees that a topic has grown. */
  void rebalance() {
    if (state == State.SYNCING) {
      seats.values().forEach(seat -> seat.refuseSync(ErrorCode.REBALANCE_IN_PROGRESS));
    }
    state = seats.isEmpty() ? State.STABLE : State.JOINING;
    if (seats.isEmpty() || seats.values().stream().anyMatch(seat -> seat.joining == null)) {
      return;
    }
    state = State.SYNCING;
    generationId++;
    leader = seats.containsValue(leader) ? leader : seats.values().iterator().next();
    round = seats.values().stream().map(seat -> seat.joined).toList();
    world.trace("generation " + generationId + " has " + seats.keySet());
    for (Seat seat : seats.values()) {
      seat.onHeard();
      seat.joining.complete(
          new Round(new Identity(seat.id, generationId), seat.equals(leader) ? round : List.of()));
      seat.joining = null;
    }
  }

  /**
   * @param assignments empty but from the member that has assigned
   */
  Future<Member.Assigned> sync(
      Identity member, Optional<Map<String, Member.Assigned>> assignments) {
    return heartbeat(member)
        .compose(
            known -> {
              Seat seat = seats.get(member.memberId());
              if (state == State.SYNCING) {
                assignments.ifPresent(this::onAssigned);
              }
              if (state == State.STABLE) {
                return Future.succeededFuture(seat.assigned);
              }
              seat.syncing = Promise.promise();
              return seat.syncing.future();
            });
  }

  private void onAssigned(Map<String, Member.Assigned> assignments) {
    requireOneOwner(assignments);
    state = State.STABLE;
    for (Seat seat : seats.values()) {
      seat.assigned = assignments.getOrDefault(seat.id, NOTHING);
      if (seat.syncing != null) {
        seat.onHeard();
        seat.syncing.complete(seat.assigned);
        seat.syncing = null;
      }
    }
  }

  private void requireOneOwner(Map<String, Member.Assigned> assignments) {
    Map<TopicPartition, String> owners = new HashMap<>();
    round.stream()
        .sorted(Comparator.comparingInt(Member.Joined::generation))
        .forEach(member -> member.owned().forEach(each -> owners.put(each, member.memberId())));
    assignments.forEach(
        (memberId, assigned) -> {
          for (TopicPartition partition : assigned.partitions()) {
            String owner = owners.put(partition, memberId);
            if (owner != null && !owner.equals(memberId)) {
              throw new Violation(
                  "a partition has one owner",
                  "%s goes to %s while %s has it".formatted(partition, memberId, owner));
            }
          }
        });
  }

  Future<Void> heartbeat(Identity member) {
    Seat seat = seats.get(member.memberId());
    if (seat == null) {
      return unknown(member.memberId());
    }
    if (member.generationId() != generationId) {
      return Future.failedFuture(refusal(ErrorCode.ILLEGAL_GENERATION));
    }
    seat.onHeard();
    return state == State.JOINING
        ? Future.failedFuture(refusal(ErrorCode.REBALANCE_IN_PROGRESS))
        : Future.succeededFuture();
  }

  void leave(String memberId) {
    Seat seat = seats.remove(memberId);
    if (seat != null) {
      seat.refuseWaiting(ErrorCode.UNKNOWN_MEMBER_ID);
      rebalance();
    }
  }

  private <T> Future<T> unknown(String memberId) {
    return Future.failedFuture(
        refusal(
            fencedIds.contains(memberId)
                ? ErrorCode.FENCED_INSTANCE_ID
                : ErrorCode.UNKNOWN_MEMBER_ID));
  }

  private static GofkaException refusal(ErrorCode error) {
    return error == ErrorCode.FENCED_INSTANCE_ID
        ? new GofkaException.Fenced("another process has the instance id", error.toString())
        : new GofkaException.Unavailable("the group answers " + error, error.toString(), false);
  }

  /** A member as the coordinator knows it. A static one keeps it under a new id. */
  private final class Seat {
    final Optional<String> instanceId;
    String id;
    Member.Joined joined;
    Member.Assigned assigned = NOTHING;
    Promise<Round> joining;
    Promise<Member.Assigned> syncing;
    private long heardMicros;

    Seat(Optional<String> instanceId) {
      this.instanceId = instanceId;
    }

    void onHeard() {
      heardMicros = world.nowMicros();
      world.after(SESSION_MICROS, this::maybeExpire);
    }

    /** A member that waits for the coordinator keeps its session. */
    private void maybeExpire() {
      if (joining == null
          && syncing == null
          && world.nowMicros() >= heardMicros + SESSION_MICROS
          && seats.containsKey(id)) {
        world.trace("the session of " + id + " ends");
        leave(id);
      }
    }

    void refuseWaiting(ErrorCode error) {
      refuseSync(error);
      if (joining != null) {
        joining.fail(refusal(error));
        joining = null;
      }
    }

    void refuseSync(ErrorCode error) {
      if (syncing != null) {
        onHeard();
        syncing.fail(refusal(error));
        syncing = null;
      }
    }
  }
}
