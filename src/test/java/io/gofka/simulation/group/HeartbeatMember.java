package io.gofka.simulation.group;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A member that joins, confirms revocations and leaves with heartbeats. It reports what it owns
 * only after a change or an error, and takes its time to give units up.
 */
abstract class HeartbeatMember<U extends Comparable<U>> extends OwningMember<U> {
  /**
   * @param assigned empty if the response has no assignment
   */
  record Answer<U>(int epoch, int intervalMs, Optional<Set<U>> assigned) {}

  private record Ticked<U>(long tick, Answer<U> answer) {}

  private Set<U> assigned = Set.of();

  /** Empty when the next heartbeat has to tell everything. */
  private Optional<Set<U>> reported = Optional.empty();

  HeartbeatMember(OwningGroup group, String name, Optional<String> instanceId) {
    super(group, name, instanceId);
    this.memberId = name;
  }

  /**
   * @param full whether to send the fields that have not changed
   */
  abstract Future<Answer<U>> send(Bus bus, MemberHeartbeat<U> beat, boolean full);

  @Override
  final void join() {
    epoch = Current.JOINING;
    assigned = Set.of();
    reported = Optional.empty();
    heartbeat();
  }

  @Override
  final boolean isStable() {
    return epoch > 0 && used().equals(assigned) && reported.equals(Optional.of(assigned));
  }

  private void heartbeat() {
    Set<U> owned = used();
    boolean full = reported.isEmpty();
    boolean tells = !reported.equals(Optional.of(owned));
    var beat =
        new MemberHeartbeat<>(memberId, epoch, instanceId, Optional.of(owned).filter(all -> tells));
    ask(
        coordinator,
        broker -> {
          world.trace(() -> "broker " + broker.id() + " gets " + beat);
          long tick =
              tells ? group.owners.onArrival(memberId, claims(owned)) : group.owners.onArrival();
          return send(broker.bus(), beat, full).map(answer -> new Ticked<>(tick, answer));
        },
        ticked -> {
          reported = Optional.of(owned);
          onAnswer(ticked.answer, ticked.tick);
        },
        this::onError);
  }

  private void onAnswer(Answer<U> answer, long tick) {
    epoch = answer.epoch;
    group.owners.onEpoch(memberId, epoch, tick);
    if (answer.assigned.isPresent()) {
      assigned = new TreeSet<>(answer.assigned.get());
      take(assigned, tick);
      if (!used().equals(assigned)) {
        boolean slow = !world.isHealed() && world.chance(0.1);
        after(world.between(0, slow ? 2 * group.rebalanceTimeoutMs() : 500), this::revoke);
      }
    }
    after(answer.intervalMs, this::heartbeat);
  }

  private void revoke() {
    if (!assigned.containsAll(used())) {
      world.count(Tally.REVOKED);
      keepOnly(assigned);
    }
  }

  private void onError(ErrorCode error) {
    expect(
        coordinator,
        error,
        ErrorCode.UNKNOWN_MEMBER_ID,
        ErrorCode.FENCED_MEMBER_EPOCH,
        ErrorCode.FENCED_INSTANCE_ID,
        ErrorCode.UNRELEASED_INSTANCE_ID);
    reported = Optional.empty();
    if (isRetriable(error) || error == ErrorCode.UNRELEASED_INSTANCE_ID) {
      soon(this::heartbeat);
    } else {
      onFenced();
      soon(this::join);
    }
  }

  @Override
  final void sayGoodbye() {
    boolean comesBack = instanceId.isPresent() && world.chance(0.8);
    var beat =
        new MemberHeartbeat<U>(
            memberId, comesBack ? Current.AWAY : Current.LEAVING, instanceId, Optional.empty());
    coordinator
        .ask(broker -> send(broker.bus(), beat, false))
        .onSuccess(
            left -> {
              if (comesBack) {
                world.count(Tally.STATIC_MEMBER_AWAY);
              }
            });
  }
}
