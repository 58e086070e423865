package io.gofka.simulation;

import java.util.List;

/** Bugs that one could make in mirrors: see {@link MirrorHistory}. */
final class MirrorMutants {
  private static final String SHARD = "log/shard/append/ShardMirrors.java";
  private static final String COMPARISON = "mirror/plan/Comparison.java";

  private MirrorMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "copied offsets are not capped",
            COMPARISON,
            "Math.min(offset, highWatermark)",
            "offset"),
        new Mutant(
            "a promoted topic accepts low producer ids",
            "metadata/image/TopicWriters.java",
            "producerId < ProducerIds.FIRST_HIGH_ID",
            "producerId < 0"),
        new Mutant(
            "a mirror doesn't compare its last batch",
            "mirror/copy/MirroredPartition.java",
            "return overlap == Overlap.UNCHECKED && lastBatch.isPresent();",
            "return false;"),
        new Mutant(
            "a topic is promoted before all partitions have ended",
            "metadata/decision/MirrorUpdate.java",
            "ended.size() == local(topic).partitions().size()",
            "!ended.isEmpty()"),
        new Mutant(
            "a read-only topic isn't synced",
            "log/partition/InternalDurability.java",
            "writers.areClients()",
            "writers != TopicWriters.PROMOTION"),
        new Mutant(
            "a promotion doesn't sync",
            "log/partition/InternalDurability.java",
            "writers == TopicWriters.PROMOTION",
            "false"),
        new Mutant(
            "a promotion doesn't wait for the followers' syncs",
            "log/replica/LeaderReplica.java",
            "!successors.contains(each.brokerId())",
            "true"),
        new Mutant(
            "a filler is appended before the deletion",
            SHARD,
            "deletion\n        .deleteMirrored(steps, batchesEnd)",
            "steps.now()"),
        new Mutant(
            "a mirror's start is stored before the batch in which it lies",
            "log/partition/PartitionLog.java",
            "tasks.add(flush());",
            ""),
        new Mutant(
            "copied offsets aren't synced",
            "log/partition/InternalDurability.java",
            "!TopicWriters.areClientsInAllTopics(image)",
            "false"),
        new Mutant(
            "no leader reports its topic as unsure",
            "mirror/copy/MirroredPartition.java",
            "isUnsure ? new ReportUnsure(append) : append",
            "append"));
  }
}
