package io.gofka.simulation;

import java.util.List;

/**
 * Bugs that lose or withhold a last copy, or keep needless copies, each found by {@link
 * LastCopySimulation}.
 */
final class LastCopyMutants {
  private static final String ELECTION = "metadata/election/LogElection.java";
  private static final String CHECK = "log/report/StartCheck.java";
  private static final String ASIDE = "log/aside/SetAsideRules.java";
  private static final String CHANGE = "metadata/decision/PartitionChange.java";

  /** Found by {@link LastCopySimulation#runRepairDay}. */
  static final List<Mutant> REPAIR_DAY =
      List.of(
          new Mutant(
              "repair day: a stopped broker is always awaited",
              ELECTION,
              ".filter(chosen::covers)",
              ".filter(end -> false)"),
          new Mutant(
              "repair day: a stopped broker is never awaited",
              ELECTION,
              ".filter(chosen::covers)",
              ""),
          new Mutant(
              "repair day: the log ends outlive the next start",
              "metadata/record/ImageUpdate.java",
              "put(ToImage.broker(broker, index));",
              "var next = ToImage.broker(broker, index);"
                  + " put(known == null ? next : next.with(next.fenced(), next.inControlledShutdown(), known.logEnds()));"),
          new Mutant(
              "repair day: a stop reports no log",
              "log/shard/replication/ShardReports.java",
              "if (log.endOffset() != 0) {",
              "if (log.endOffset() < 0) {"));

  private LastCopyMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "last copy: an absent replica counts as empty",
            ELECTION,
            "if (missing.isEmpty()) {",
            "if (hasListed || missing.isEmpty()) {"),
        new Mutant(
            "last copy: intact replicas wait for a dead broker",
            ELECTION,
            "if (hasWholeLog && (",
            "if (missing.isEmpty() && ("),
        new Mutant(
            "last copy: a replica that was out of sync can't win",
            ELECTION,
            "log -> !best.isPrefixOf(log)",
            "log -> !best.equals(log)"),
        new Mutant(
            "last copy: a short log counts as whole",
            CHECK,
            "return isShort && (",
            "return searched.isEmpty() && ("),
        new Mutant(
            "last copy: committed records are truncated",
            ASIDE,
            "return Optional.of(SetAsideReason.COMMITTED);",
            "return Optional.empty();"),
        new Mutant(
            "last copy: records expire after an unclean election",
            ASIDE,
            "state.uncleanLeaderEpoch() > leaderEpoch",
            "false"),
        new Mutant(
            "last copy: kept folders outlast the retention",
            ASIDE,
            "return config.delete()",
            "return config.compact()"),
        new Mutant(
            "last copy: kept folders go before the retention",
            ASIDE,
            "newestMs < timestampMs - config.retentionMs()",
            "newestMs < timestampMs - config.retentionMs() / 2"),
        new Mutant(
            "last copy: an election may have lost any record",
            CHANGE,
            "markUnclean(winnersSafeEndOffset, winnersEpochEnds);",
            "markUnclean(0, List.of());"),
        new Mutant(
            "last copy: an election loses no record",
            CHANGE,
            "markUnclean(winnersSafeEndOffset, winnersEpochEnds);",
            "markUnclean(Long.MAX_VALUE, List.of());"));
  }
}
