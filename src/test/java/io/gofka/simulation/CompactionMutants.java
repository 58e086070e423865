package io.gofka.simulation;

import java.util.List;

/** Bugs that one could make where compaction meets replication: see {@link CompactionWorkload}. */
final class CompactionMutants {
  private static final String CHECK = "log/replica/FollowCheck.java";
  private static final String FILTER = "log/compact/BatchFilter.java";

  private CompactionMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "a new leader doesn't ask what its followers have missed",
            CHECK,
            "Math.max(log.expiredEndOffset(), follow.replacingEndOffset())",
            "follow.replacingEndOffset()"),
        new Mutant(
            "a tombstone expires without a trace",
            FILTER,
            "expiredEndOffset = each.offset() + 1;",
            ""),
        new Mutant(
            "a marker expires without a trace",
            FILTER,
            "expiredEndOffset = batch.nextOffset();",
            ""),
        new Mutant(
            "a follower keeps its log although the records that replaced others are lost",
            CHECK,
            "Math.max(log.expiredEndOffset(), follow.replacingEndOffset())",
            "log.expiredEndOffset()"),
        new Mutant(
            "a follower that was accepted once has missed no tombstone",
            "log/replica/LeaderReplica.java",
            "follower.continuableFrom(Math.max(follower.continuableFrom(), endOffset));",
            ""));
  }
}
