package io.gofka.simulation;

import java.util.List;

/** Bugs that break the invariants of {@link io.gofka.log.journal}. */
final class JournalMutants {
  static final NamedTests TESTS =
      new NamedTests(
          List.of(
              "log.shard.append.JournalTest",
              "log.shard.JournalFoldersTest",
              "log.shard.append.SavedEntriesTest"));

  private static final String DURABILITY = "log/partition/LogDurability.java";
  private static final String REPLAY = "log/partition/JournalReplay.java";

  private JournalMutants() {}

  static List<Mutant> inCrashes() {
    return List.of(
        new Mutant(
            "journal: an entry counts before its block is synced",
            DURABILITY,
            "submittedOffset = append.endOffset();",
            "submittedOffset = journaledOffset = append.endOffset();"),
        new Mutant(
            "journal: a block is not synced", "log/journal/JournalFiles.java", "file.sync();", ""),
        new Mutant(
            "journal: its records count as synced in their segment",
            DURABILITY,
            "journaledOffset = endOffset;",
            "flushedOffset = journaledOffset = endOffset;"),
        new Mutant(
            "journal: a checkpoint leaves out the logs",
            "log/shard/append/JournalCheckpoints.java",
            "due.addAll(journaled);",
            ""),
        new Mutant(
            "journal: a start doesn't sync the replayed logs",
            "log/shard/StartSyncs.java",
            "log -> Optional.of(log.flush())",
            "log -> Optional.of(log.flush()).map(it -> () -> { it.discard(); it.done(); })"),
        new Mutant(
            "journal: a log's start passes its synced records",
            "log/partition/PartitionLog.java",
            "tasks.add(flush());",
            ""));
  }

  /** Found by {@link #TESTS}. */
  static List<Mutant> inRareCases() {
    return List.of(
        new Mutant(
            "journal: an entry follows records that are not durable",
            DURABILITY,
            "&& append.baseOffset() == Math.max(durableOffset(), submittedOffset)",
            ""),
        new Mutant(
            "journal: a checkpoint drops the entries of a log that can't be synced",
            "log/journal/JournalRules.java",
            "unsynced.addAll(except);",
            ""),
        new Mutant(
            "journal: a replay continues another last batch",
            REPLAY,
            "return last.equals(expected);",
            "return true;"),
        new Mutant(
            "journal: a replay brings truncated records back",
            REPLAY,
            "if (chain.branch() < log.branch()) {",
            "if (chain.branch() < 0) {"));
  }
}
