package io.gofka.log.replica;

import io.gofka.common.TopicIdPartition;

/**
 * This broker leads a partition in this leader epoch as far as it knows, and asks whether that is
 * still so. Answered with a {@link Verdict} about a moment after the question.
 */
public record LeadershipClaim(TopicIdPartition partition, int leaderEpoch) {
  /** The result of checking a claim. */
  public enum Verdict {
    /** No other broker acted as the leader in a later epoch before the question was asked. */
    CONFIRMED,
    /** There is a later leader epoch, so this broker no longer leads in this one. */
    SUPERSEDED,
    /** A broker that may have become the leader doesn't answer, or can't tell. */
    UNCONFIRMED
  }
}
