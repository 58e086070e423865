package io.gofka.coordinator.group.epoch;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * What the heartbeats of all kinds of groups have in common.
 *
 * @param memberEpoch the one that the member knows, or one of the constants of {@link Current}
 * @param owned the units that the member uses; an empty optional if the request doesn't say. A
 *     member that always reports an empty set never has to confirm a revocation.
 */
public record MemberHeartbeat<U>(
    String memberId, int memberEpoch, Optional<String> instanceId, Optional<Set<U>> owned) {
  /**
   * @param assigned all that the member may use now
   * @param changed whether the member may not know its epoch or assignment yet
   */
  public record Answer<U>(
      String memberId,
      int memberEpoch,
      int heartbeatIntervalMs,
      Set<U> assigned,
      boolean changed) {}

  public boolean joins() {
    return memberEpoch == Current.JOINING;
  }

  public boolean leaves() {
    return memberEpoch < 0;
  }

  /** Whether the member may be using any of these units. */
  boolean mayOwnAny(Set<U> units) {
    return !units.isEmpty() && owned.map(used -> !Collections.disjoint(used, units)).orElse(true);
  }

  /**
   * An older epoch is accepted if the answer with the current one may have been lost. A member that
   * lost the answer to its first join has no older epoch.
   *
   * @throws ApiException FENCED_MEMBER_EPOCH
   */
  void checkEpoch(Current<U> current) {
    boolean missedAnswer =
        current.previousEpoch() != Current.JOINING
            && memberEpoch >= current.previousEpoch()
            && memberEpoch < current.memberEpoch()
            && owned.filter(used -> used.stream().allMatch(current::holds)).isPresent();
    if (memberEpoch != current.memberEpoch() && !missedAnswer) {
      throw new ApiException(
          ErrorCode.FENCED_MEMBER_EPOCH,
          "The member epoch is fenced by the group coordinator: member "
              + memberId
              + " has epoch "
              + current.memberEpoch()
              + ", not "
              + memberEpoch
              + "; it has to give up its assignment and join again");
    }
  }
}
