package io.gofka.coordinator.group.story;

import io.gofka.common.GroupType;
import java.util.List;
import java.util.Optional;

/**
 * The story of one rebalance, from the first cause until the group is settled.
 *
 * @param epoch the generation or group epoch at its end; the current one while it is under way
 * @param beganTimestampMs wall clock
 * @param durationMs so far, if it is under way
 * @param causes the first {@link #MAX_CAUSES}, at least one
 * @param numCauses all of them
 * @param slowest the member that the group has waited for longest; empty if it never had to wait
 * @param moves empty while it is under way, and if the coordinator can't read the assignments
 */
public record Rebalance(
    GroupType type,
    int epoch,
    long beganTimestampMs,
    long durationMs,
    List<Timed> causes,
    int numCauses,
    int membersBefore,
    int membersAfter,
    Optional<Waited> slowest,
    Optional<Moves> moves) {
  static final int MAX_CAUSES = 8;

  /**
   * @param afterMs since the begin of the rebalance
   */
  public record Timed(long afterMs, Cause cause) {}

  /** A member, and how long the group has waited for it. */
  public record Waited(Who who, long forMs) {}

  public Rebalance {
    causes = List.copyOf(causes);
  }

  /** What began it. */
  public Cause cause() {
    return causes.get(0).cause();
  }

  /** Errs on the high side: strings that several stories share are counted for each. */
  int estimatedBytes() {
    int bytes =
        6 * StoryStore.OBJECT_BYTES + slowest.map(one -> one.who().estimatedBytes()).orElse(0);
    for (Timed timed : causes) {
      Cause cause = timed.cause();
      bytes += 6 * StoryStore.OBJECT_BYTES + cause.memberId().length();
      bytes += cause.clientId().length() + cause.detail().length();
    }
    for (Moves.Move move : moves.orElse(Moves.NONE).listed()) {
      bytes += 4 * StoryStore.OBJECT_BYTES + move.partitions().text().length();
      bytes += move.from().estimatedBytes() + move.to().estimatedBytes();
    }
    return bytes;
  }
}
