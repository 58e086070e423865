package io.gofka.log.tier.owner;

import io.gofka.simulation.Mutant;
import java.util.List;

/** Bugs that {@link CopiesSimulationTest} has to find. */
public final class OwnerMutants {
  private OwnerMutants() {}

  public static List<Mutant> all() {
    return List.of(
        new Mutant(
            "a copy's mark passes for the cluster's own",
            "metadata/decision/RoundDecisions.java",
            "!tiers.isOwn(listed)",
            "false"),
        new Mutant(
            "a claim doesn't begin the wait again",
            "metadata/image/BucketOwnership.java",
            "Math.max(sinceQuietMs, lastClaim.quietMs())",
            "sinceQuietMs"),
        new Mutant(
            "the wait counts time from before its beginning",
            "metadata/image/BucketOwnership.java",
            " - delay.roundIntervalMs()",
            ""),
        new Mutant(
            "a mark that lands late is a copy's",
            "metadata/image/Lineage.java",
            "mark.round() <= lastRounds",
            "mark.round() == lastRounds"),
        new Mutant(
            "a lent folder is swept",
            "log/tier/owner/SweepShell.java",
            "verdict.lentFolders().contains(target.topicFolder())",
            "false"),
        new Mutant(
            "objects of the next generation are swept",
            "log/tier/owner/Sweep.java",
            "<= target.lastGeneration()",
            "<= target.lastGeneration() + 1"));
  }
}
