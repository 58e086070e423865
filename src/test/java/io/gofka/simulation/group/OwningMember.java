package io.gofka.simulation.group;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.message.GroupAddresses;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A member of a consumer or streams group. It fetches the offset of what it takes, commits for what
 * it uses, and sometimes also for what it has lost.
 *
 * @param <U> what is assigned
 */
abstract class OwningMember<U extends Comparable<U>> extends Client {
  /** The last epoch in which a unit was assigned to this member. */
  private record Grant(String memberId, int epoch, int restarts) {}

  final OwningGroup group;
  final Optional<String> instanceId;
  private final TreeMap<U, Grant> used = new TreeMap<>();
  String memberId = "";
  int epoch;

  OwningMember(OwningGroup group, String name, Optional<String> instanceId) {
    super(group.world, name);
    this.group = group;
    this.instanceId = instanceId;
  }

  /** See {@link OwnerHistory}. The first one gives the right to commit. */
  abstract List<String> claims(U unit);

  /** The partition of the input topic that is read for it. */
  abstract OptionalInt partition(U unit);

  abstract Tally taken(U unit);

  abstract void join();

  /** Whether it is in the group and has nothing left to tell. */
  abstract boolean isStable();

  @Override
  final void start() {
    join();
    commitSoon();
  }

  @Override
  final void vanish() {
    super.vanish();
    keepOnly(Set.of());
  }

  final Set<U> used() {
    return new TreeSet<>(used.keySet());
  }

  final Set<String> claims(Set<U> units) {
    return units.stream().flatMap(unit -> claims(unit).stream()).collect(Collectors.toSet());
  }

  private String owner() {
    return instanceId.orElse(memberId);
  }

  /** Uses these units too, which the answer to the request with this tick has assigned. */
  final void take(Set<U> assigned, long tick) {
    world.trace(() -> "%s (%s) has %s in epoch %d".formatted(name, memberId, assigned, epoch));
    for (U unit : assigned) {
      claims(unit).forEach(claim -> group.owners.onAssigned(memberId, owner(), claim, epoch, tick));
      if (used.put(unit, new Grant(memberId, epoch, group.owners.restarts())) == null) {
        world.count(taken(unit));
        partition(unit).ifPresent(this::fetchOffset);
      }
    }
  }

  final void keepOnly(Set<U> kept) {
    for (U unit : used()) {
      if (!kept.contains(unit)) {
        Grant last = used.remove(unit);
        world.trace(() -> name + " gives up " + unit);
        if (world.chance(0.3)) {
          after(world.between(1, group.sessionMs), () -> commit(unit, last));
        }
      }
    }
    group.owners.onUsesOnly(memberId, claims(used.keySet()));
  }

  final void onFenced() {
    world.count(Tally.MEMBER_FENCED);
    keepOnly(Set.of());
  }

  // ---- offsets

  private void commitSoon() {
    after(
        world.between(100, group.longestCommitGapMs),
        () -> {
          if (!used.isEmpty()) {
            U unit = List.copyOf(used.keySet()).get(world.between(0, used.size() - 1));
            commit(unit, used.get(unit));
          }
          commitSoon();
        });
  }

  private void commit(U unit, Grant grant) {
    if (partition(unit).isEmpty() || group.isQuiet()) {
      return;
    }
    int partition = partition(unit).getAsInt();
    String owner = instanceId.orElse(grant.memberId);
    long offset = group.offsets.nextOffset(owner, claims(unit).get(0), grant.epoch, grant.restarts);
    var entry = new CommitOffsets.Offset(input(partition), inputId(), offset, -1, "");
    var commit =
        new CommitOffsets(
            group.id,
            grant.epoch,
            grant.memberId,
            instanceId,
            OptionalLong.empty(),
            List.of(entry));
    ask(
        coordinator,
        broker -> broker.bus().request(GroupAddresses.GROUP_COMMIT_OFFSETS, commit),
        errors -> onCommitAnswer(partition, offset, errors.get(0)),
        error -> onCommitAnswer(partition, offset, error));
  }

  private void onCommitAnswer(int partition, long offset, ErrorCode error) {
    expect(
        coordinator,
        error,
        ErrorCode.STALE_MEMBER_EPOCH,
        ErrorCode.ILLEGAL_GENERATION,
        ErrorCode.UNKNOWN_MEMBER_ID,
        ErrorCode.FENCED_INSTANCE_ID,
        ErrorCode.REBALANCE_IN_PROGRESS,
        ErrorCode.GROUP_ID_NOT_FOUND);
    if (error == ErrorCode.NONE) {
      group.offsets.onAcknowledged(partition, offset);
    } else if (error == ErrorCode.STALE_MEMBER_EPOCH || error == ErrorCode.ILLEGAL_GENERATION) {
      world.count(Tally.OLD_COMMIT_REFUSED);
    }
  }

  /** Asks for stable offsets, as Kafka's consumer does. */
  private void fetchOffset(int partition) {
    var wanted = new FetchOffsets.Partition(input(partition), inputId());
    var fetch =
        new FetchOffsets(
            List.of(new FetchOffsets.Query(group.id, Optional.of(List.of(wanted)), true)));
    int acknowledged = group.offsets.acknowledgedPosition(partition);
    ask(
        coordinator,
        broker -> broker.bus().request(GroupAddresses.GROUP_FETCH_OFFSETS, fetch),
        results -> {
          FetchOffsets.Result result = results.get(0);
          expect(coordinator, result.error());
          if (result.error() == ErrorCode.NONE) {
            group.offsets.onFetched(partition, result.offsets().get(0).offset(), acknowledged);
          }
        },
        error -> expect(coordinator, error));
  }

  static TopicPartition input(int partition) {
    return new TopicPartition(AllGroups.INPUT, partition);
  }

  final UUID inputId() {
    return world.topic(AllGroups.INPUT).id();
  }

  @Override
  public final String toString() {
    return "%s (%s, epoch %d) %s".formatted(name, memberId, epoch, used.keySet());
  }
}
