package io.gofka.simulation;

import java.util.List;

/** Bugs in the rules of an election by logs. Few seeds of a simulation, if any, show them. */
final class ElectionMutants {
  static final NamedTests TESTS =
      new NamedTests(
          List.of(
              "metadata.decision.LogElectionsTest", "metadata.decision.StoppedBrokerElectionTest"));

  private static final String ELECTION = "metadata/election/LogElection.java";
  private static final String LOG = "metadata/election/InspectedLog.java";

  private ElectionMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "election: a broker that starts a moment later isn't awaited",
            "metadata/decision/LogElections.java",
            "< moment.graceMs()",
            "< 0"),
        new Mutant(
            "election: an epoch that is two bits away counts as flipped",
            ELECTION,
            "Integer.bitCount(epoch ^ committed) == 1",
            "true"),
        new Mutant(
            "election: records that were not committed expose a flipped epoch",
            ELECTION,
            "log.endOffset() <= longer.highWatermark()",
            "true"),
        new Mutant(
            "election: the epoch of an unclean election counts as flipped",
            ELECTION,
            "Math.max(0, state.uncleanLeaderEpoch()) <= committed",
            "0 <= committed"),
        new Mutant(
            "election: a flipped epoch counts", ELECTION, "? log.withoutLastEpoch()", "? log"),
        new Mutant(
            "election: an intact log may end before a high watermark",
            ELECTION,
            "log.endOffset() >= choice.chosen().highWatermark()",
            "true"),
        new Mutant(
            "election: a winner that lacks an intact log's records is complete",
            ELECTION,
            "log -> log.isPrefixOf(choice.chosen())",
            "log -> true"),
        new Mutant(
            "election: the winner of an unclean election is complete",
            ELECTION,
            "!startsOver && ",
            ""),
        new Mutant(
            "election: the winner's records count for a log of another epoch",
            "metadata/image/UncleanElection.java",
            "end.leaderEpoch() == lastEpoch",
            "true"),
        new Mutant(
            "election: the winner's records count for a folder",
            "log/aside/SetAsideRules.java",
            "state.safeEndOffsetSince(epoch)",
            "state.safeEndOffsetOfLog(epoch)"),
        new Mutant(
            "election: an empty disk is a second log",
            ELECTION,
            "each.log().endOffset() > 0 ||",
            "true ||"),
        new Mutant(
            "election: a running broker's report isn't awaited",
            ELECTION,
            "waited == Waited.NOT_YET || candidates.isEmpty()",
            "candidates.isEmpty()"),
        new Mutant(
            "election: a replica that was out of sync isn't awaited",
            ELECTION,
            "waited == Waited.LONG",
            "true"),
        new Mutant(
            "election: a replica that was in sync is awaited only so long",
            ELECTION,
            "!hasListed || !missingListed.isEmpty()",
            "!hasListed"),
        new Mutant(
            "election: a rival doesn't stop the election",
            ELECTION,
            "return mayBeCommitted && !isSuperseded;",
            "return false;"),
        new Mutant(
            "election: a log that contradicts the bucket may win",
            ELECTION,
            "report.continuesBucket() || !anyContinues",
            "true"),
        new Mutant(
            "election: an unreadable log counts as empty",
            ELECTION,
            "return report.mayHideRecords(chosen);",
            "return false;"),
        new Mutant(
            "election: a log that has missed a deletion continues an emptied log",
            ELECTION,
            "log.highWatermark() < best.endOffset()",
            "false"),
        new Mutant(
            "election: a log that was given up continues an emptied log",
            ELECTION,
            "boolean mayBeGivenUp = best.endOffset() > 0",
            "boolean mayBeGivenUp = false"),
        new Mutant(
            "election: a log with an earlier last epoch continues the best log",
            ELECTION,
            "return log.lastEpoch() < best.lastEpoch();",
            "return false;"),
        new Mutant(
            "election: a log from before a recovery covers later records",
            LOG,
            "|| hasMissedRecovery)",
            ")"),
        new Mutant(
            "election: records that were not committed replace a stopped broker's records",
            LOG,
            "&& highWatermark >= end.offset()",
            ""));
  }
}
