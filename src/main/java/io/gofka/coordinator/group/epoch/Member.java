package io.gofka.coordinator.group.epoch;

import io.gofka.coordinator.group.story.Who;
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
}
