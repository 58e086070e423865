package io.gofka.simulation;

import java.util.List;

/** Deliberate bugs that {@link AllGroupsSimulation} has to find. */
final class AllGroupsMutants {
  private static final String SHARE_PARTITION = "coordinator/share/partition/SharePartition.java";

  private AllGroupsMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "a partition is assigned while another member holds it",
            "coordinator/group/epoch/EpochGroup.java",
            "return !members().isHeldByOther(member, unit);",
            "return true;"),
        new Mutant(
            "any heartbeat confirms a revocation",
            "coordinator/group/epoch/Reconciliation.java",
            "beat.mayOwnAny(current.revoking().keySet())",
            "false"),
        new Mutant(
            "two threads of a process get the same task in different roles",
            "coordinator/group/streams/StreamsGroup.java",
            "return !taken && !isHeldInProcess(member, task.inOtherRole());",
            "return !taken;"),
        new Mutant(
            "every older member epoch may commit",
            "coordinator/group/epoch/MemberCommits.java",
            "heldSince(current, offset) <= epoch",
            "true"),
        new Mutant(
            "an upgrade forgets what the classic members own",
            "coordinator/group/migration/Upgrade.java",
            "member.held().forEach(partition -> held.put(partition, epoch));",
            ""),
        new Mutant(
            "a new coordinator starts no session timers",
            "coordinator/group/epoch/EpochGroup.java",
            "takeOver(step, Cause.Kind.COORDINATOR_CHANGED);",
            ""),
        new Mutant(
            "an acknowledgement is answered before it is stored",
            "coordinator/share/partition/AcknowledgeShell.java",
            "partition.committed().map(done).otherwise(cause -> failed(id, cause));",
            "{ partition.committed(); return Future.succeededFuture(done); };"),
        new Mutant(
            "records are delivered before their count is stored",
            "coordinator/share/partition/ReservedRecordsShell.java",
            "return partition.committed();",
            "partition.committed(); return Future.succeededFuture();"),
        new Mutant(
            "a record is given up one delivery too early",
            SHARE_PARTITION,
            "if (run.deliveryCount() < rules.deliveryCountLimit()) {",
            "if (run.deliveryCount() + 1 < rules.deliveryCountLimit()) {"),
        new Mutant(
            "a new leader delivers records that have reached the limit",
            SHARE_PARTITION,
            "runs.replace(Run::isAvailable, this::released);",
            ""),
        new Mutant(
            "the share coordinator takes writes from a former leader",
            "coordinator/share/state/ShareCoordinator.java",
            "checkNoLaterLeader(write.key(), write.leaderEpoch(), stored);",
            ""),
        new Mutant(
            "a dead letter that could not be written counts as written",
            "coordinator/share/partition/DeadLettersShell.java",
            "logged -> broker.after(backoff.nextMs(), this::tryAgain)",
            "logged -> onWritten(due, Long.MAX_VALUE)"));
  }
}
