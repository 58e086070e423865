package io.gofka.coordinator.group.epoch;

import io.gofka.coordinator.group.story.Who;
import io.gofka.coordinator.group.table.HeapSizes;
import io.gofka.coordinator.runtime.HeapUse;
import java.util.Optional;
import java.util.Set;

/**
 * A member of an {@link EpochGroup}. Changes only when records are applied.
 *
 * @param <P> its profile
 * @param <U> what is assigned
 */
public final class Member<P extends Profile, U> {
  private final String memberId;

  /** Missing only during a load: compaction leaves a member's records in any order. */
  private Optional<P> profile = Optional.empty();

  private long profileBytes;
  private Set<U> target = Set.of();
  private Current<U> current = Current.none();

  Member(String memberId) {
    this.memberId = memberId;
  }

  public String memberId() {
    return memberId;
  }

  public P profile() {
    return profile.orElseThrow();
  }

  /** What it should have according to the latest target assignment. */
  public Set<U> target() {
    return target;
  }

  public Current<U> current() {
    return current;
  }

  public int epoch() {
    return current.memberEpoch();
  }

  Who who() {
    Profile.Client client = profile().client();
    return new Who(
        memberId, client.instanceId().orElse(""), client.clientId(), client.clientHost());
  }

  Optional<P> profileIfKnown() {
    return profile;
  }

  void setProfile(P next) {
    profile = Optional.of(next);
    profileBytes = next.heapBytes(memberId);
  }

  void setTarget(Set<U> next) {
    target = next;
  }

  void setCurrent(Current<U> next) {
    current = next;
  }

  boolean hasReached(int targetEpoch) {
    return current.state() == Current.State.STABLE && epoch() == targetEpoch;
  }

  /** An estimate of its memory with a target of this many units. */
  long heapBytes(int targetUnits) {
    int units = Math.max(targetUnits, current.assigned().size() + current.revoking().size());
    return profileBytes + (long) units * HeapSizes.UNIT_BYTES;
  }

  long heapBytes() {
    return heapBytes(target.size());
  }

  /** What it adds to the memory if the member, or its static successor, gets this profile. */
  HeapUse growth(String nextMemberId, P next) {
    return HeapUse.ofValues(next.heapBytes(nextMemberId) - profileBytes);
  }
}
