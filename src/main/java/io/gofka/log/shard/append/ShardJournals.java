package io.gofka.log.shard.append;

import io.gofka.log.disk.DiskPace;
import io.gofka.log.journal.Journal;
import io.gofka.log.journal.JournalContent;
import io.gofka.log.partition.LogAppend;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A shard's use of the journals of its log directories. Directories in memory have none. */
public final class ShardJournals {
  private final Map<String, ShardJournal> journals = new LinkedHashMap<>();
  private final boolean hasOtherDirectories;

  /**
   * @param opened by the name of the directory
   * @param hasOtherDirectories whether the node has several, also if they are offline
   * @param onJournaled see {@link ShardSyncs#update}
   */
  public ShardJournals(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      DiskPace pace,
      Map<String, Journal> opened,
      boolean hasOtherDirectories,
      Supplier<UUID> uniqueIds,
      Consumer<ShardPartition> onJournaled) {
    this.hasOtherDirectories = hasOtherDirectories;
    opened.forEach(
        (directory, journal) ->
            journals.put(
                directory,
                new ShardJournal(
                    table,
                    loop,
                    work,
                    failures,
                    pace,
                    directory,
                    journal,
                    uniqueIds,
                    onJournaled)));
  }

  public boolean hasJournal(LogDirectory directory) {
    return journals.containsKey(directory.name());
  }

  /** What the last run has left in the directory's journal. */
  public JournalContent found(LogDirectory directory) {
    return hasJournal(directory) ? journals.get(directory.name()).found() : JournalContent.none();
  }

  /**
   * To be called when the start has reported its losses. The journals are created anew then, after
   * which the next start couldn't see that they were damaged.
   */
  public void start() {
    journals.values().forEach(ShardJournal::start);
  }

  void maybeAdd(ShardPartition partition, LogAppend append) {
    // A start would create a lost folder anew, perhaps in another directory.
    boolean hasPlace = !hasOtherDirectories || partition.log().durability().syncedOffset() > 0;
    if (hasPlace && partition.log().durability().maySubmit(append)) {
      of(partition).ifPresent(journal -> journal.add(partition, append));
    }
  }

  /** The log has synced its segments, or is new. */
  public void onSynced(ShardPartition partition) {
    of(partition).ifPresent(journal -> journal.noteEnd(partition));
  }

  /** To be called when the logs are synced, and no work is in progress. */
  public void close() {
    journals.values().forEach(ShardJournal::close);
  }

  private Optional<ShardJournal> of(ShardPartition partition) {
    return Optional.ofNullable(journals.get(partition.directoryName()));
  }
}
