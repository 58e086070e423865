package io.gofka.simulation;

import java.util.List;

/** Bugs that one could make in tiered storage: see {@link TierSimulation}. */
final class TierMutants {
  private static final String ADOPTIONS = "log/shard/replication/ShardAdoptions.java";

  private TierMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "a tiered log deletes segments before their commit",
            "log/partition/LogRetention.java",
            "count == 0 || !isTiered()",
            "count >= 0"),
        new Mutant(
            "a pointer is committed without a check of the leader epoch",
            "metadata/decision/TierDecisions.java",
            "update.partition(), update.leaderEpoch());",
            "update.partition(), image.topicsById().get(update.topicId()).partitions()"
                + ".get(update.partition()).leaderEpoch());"),
        new Mutant(
            "a lost piece isn't uploaded again",
            "log/tier/Repairs.java",
            "!replaced.isEmpty()",
            "replaced.size() < 0"),
        new Mutant(
            "records above the last stable offset are uploaded",
            "log/shard/tier/PartitionUploads.java",
            "waiting(log.lastStableOffset())",
            "waiting(log.highWatermark())"),
        new Mutant(
            "a log adopts the bucket's end without its producer state",
            ADOPTIONS,
            "last.map(PieceMeta::producers)",
            "Optional.empty()"),
        new Mutant(
            "a new leader doesn't adopt the bucket's end",
            ADOPTIONS,
            "partition.log().tier().continuesBucket() && !mayLackMarkers(partition)",
            "!mayLackMarkers(partition)"),
        new Mutant(
            "a new leader keeps another history than the bucket's",
            "log/partition/LogTier.java",
            " && !hasOtherHistory(pointer.get())",
            ""),
        new Mutant(
            "a lost marker is replaced by a commit",
            "log/shard/replication/LostMarkers.java",
            "lastMeta.abortsLater(producerId)",
            "false"),
        new Mutant(
            "a follower takes the bucket's offsets for out of range",
            "log/shard/read/ShardReads.java",
            "ErrorCode.NOT_LEADER_OR_FOLLOWER, \"only leaders read",
            "ErrorCode.OFFSET_OUT_OF_RANGE, \"only leaders read"),
        new Mutant(
            "a damaged chunk is served",
            "log/tier/read/Download.java",
            "(int) crc.getValue() != chunk.crc()",
            "false"));
  }
}
