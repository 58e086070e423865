package io.gofka.simulation;

import java.util.List;

/**
 * Bugs that one could make in coordinators of groups, and in moves of partitions, each found by the
 * simulation of whole clusters.
 */
final class GroupMutants {
  private static final String LOG = "coordinator/runtime/CoordinatorLogShell.java";
  private static final String VERTICLE = "coordinator/runtime/CoordinatorVerticle.java";
  private static final String OFFSETS = "coordinator/group/GroupOffsets.java";
  private static final String QUESTIONS = "log/replica/ClaimQuestions.java";

  private GroupMutants() {}

  static final List<Mutant> COORDINATORS =
      List.of(
          new Mutant(
              "a coordinator answers before its load is done",
              LOG,
              "replayed.nextOffset,",
              "endOffset,"),
          new Mutant(
              "an offset is acknowledged before it is committed", LOG, "(short) -1,", "(short) 1,"),
          new Mutant(
              "a coordinator that leads again goes on with what it knew",
              VERTICLE,
              "return partition.leader() == brokerId && partition.leaderEpoch() =="
                  + " one.leaderEpoch;",
              "return partition.leaderEpoch() >= one.leaderEpoch;"),
          new Mutant(
              "a coordinator doesn't look whether it is still in office",
              VERTICLE,
              "return leadership.isLeaseOver()",
              "return one == null"),
          new Mutant(
              "what is deleted comes back when the log is read",
              OFFSETS,
              "count(record.partition(), offsets.remove(record.partition()), -1);",
              "if (nowMs != Retention.BEFORE_LOADING) count(record.partition(), offsets.remove(record.partition()), -1);"),
          new Mutant(
              "offsets expire by the clock on the wall",
              "coordinator/runtime/Retention.java",
              "if (watchedMs >= retentionMs) {",
              "if (watchedMs >= 0 && moment.timestampMs() - since.timestampMs() >= retentionMs) {"),
          new Mutant(
              "an offset counts before it is committed",
              "coordinator/group/OffsetCommits.java",
              "step.append(",
              "records.forEach(record -> offsets.apply(record, step.nowMs())); step.append("));

  /** What is told without a controller. */
  static final List<Mutant> CONFIRMATIONS =
      List.of(
          new Mutant(
              "a leadership is confirmed without asking anybody",
              QUESTIONS,
              "if (successors.isEmpty()) {",
              "if (claim != null) {"),
          new Mutant(
              "a leadership is confirmed by a question from before the request",
              QUESTIONS,
              "conversation.next.computeIfAbsent(",
              "(conversation.underWay.containsKey(claim) ? conversation.underWay :"
                  + " conversation.next).computeIfAbsent("),
          new Mutant(
              "a leadership is confirmed by those in sync alone",
              "log/replica/IsrAgreement.java",
              "electable.addAll(agreed.elr());",
              ""));

  static final List<Mutant> GENERATIONS =
      List.of(
          new Mutant(
              "members of an earlier generation commit",
              "coordinator/group/classic/ClassicMembership.java",
              "checkGeneration(group, commit.generationId());\n    if (group.is(",
              "if (group.is("));

  static final List<Mutant> MOVES =
      List.of(
          new Mutant(
              "old replicas go before the new ones are in sync",
              "metadata/decision/PartitionChange.java",
              "if (isr.containsAll(adding) && !remaining.isEmpty() && !remainingIsr.isEmpty()"
                  + " && enough) {\n      replicas = remaining;\n      isr = remainingIsr;",
              "if (!remaining.isEmpty()) {\n      replicas = remaining;\n      isr = remaining;"),
          new Mutant(
              "who has all that is committed goes before enough others have it",
              "metadata/decision/PartitionChange.java",
              "id -> isr.contains(id) || before.hadAllRecords(id));",
              "id -> isr.contains(id));"),
          new Mutant(
              "a new replica of a log that begins within a batch is refused it",
              "log/shard/replication/ShardFollowing.java",
              "if (!isWithin) {",
              "if (true) {"));

  static List<Mutant> all() {
    return List.of(COORDINATORS, CONFIRMATIONS, GENERATIONS, MOVES).stream()
        .flatMap(List::stream)
        .toList();
  }
}
