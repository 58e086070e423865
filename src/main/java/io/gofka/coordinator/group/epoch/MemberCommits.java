package io.gofka.coordinator.group.epoch;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.FetchOffsets;
import java.util.Optional;
import java.util.function.Function;

/**
 * Which member may commit and fetch offsets. Source: KIP-848, KIP-1251.
 *
 * @param unitOf the unit that a member must hold to commit an offset; empty if there is none
 */
record MemberCommits<U>(Members<?, U> members, Function<CommitOffsets.Offset, Optional<U>> unitOf) {
  /**
   * An older epoch is good for units that the member has held since then. Otherwise every change of
   * the group would fail the commits and transactions that are under way.
   *
   * @param stale the error for an epoch that isn't accepted
   */
  void check(CommitOffsets commit, ErrorCode stale) {
    int epoch = commit.generationId();
    if (epoch < 0 && members.size() == 0) {
      return; // An administrator, or a consumer that chooses its partitions itself.
    }
    Current<U> current = members.named(commit.memberId(), Optional.empty()).current();
    boolean accepted =
        (epoch >= 0 && epoch == current.memberEpoch())
            || (epoch < current.memberEpoch()
                && commit.offsets().stream()
                    .allMatch(offset -> heldSince(current, offset) <= epoch));
    if (!accepted) {
      throw wrongEpoch(stale, commit.memberId(), current, epoch);
    }
  }

  /**
   * An older epoch is accepted: a heartbeat often overtakes this request, and reading does no harm.
   */
  void check(FetchOffsets.Asker asker, ErrorCode stale) {
    Current<U> current = members.named(asker.memberId(), Optional.empty()).current();
    if (asker.memberEpoch() > current.memberEpoch()) {
      throw wrongEpoch(stale, asker.memberId(), current, asker.memberEpoch());
    }
  }

  private int heldSince(Current<U> current, CommitOffsets.Offset offset) {
    return unitOf
        .apply(offset)
        .filter(current::holds)
        .map(
            unit ->
                current.assigned().containsKey(unit)
                    ? current.assigned().get(unit)
                    : current.revoking().get(unit))
        .orElse(Integer.MAX_VALUE);
  }

  private static ApiException wrongEpoch(
      ErrorCode error, String memberId, Current<?> current, int epoch) {
    return new ApiException(
        error, "member " + memberId + " has epoch " + current.memberEpoch() + ", not " + epoch);
  }
}
