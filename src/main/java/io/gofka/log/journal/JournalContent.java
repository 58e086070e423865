package io.gofka.log.journal;

import io.gofka.common.TopicIdPartition;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** What a start has found in a journal. For all threads. */
public final class JournalContent {
  /** Entries have no topic names. */
  record LogKey(UUID topicId, int partition) {
    static LogKey of(TopicIdPartition partition) {
      return new LogKey(partition.topicId(), partition.partition());
    }
  }

  interface Move {
    void run() throws IOException;
  }

  private final Map<LogKey, JournalChain> chains;
  private final long sizeBytes;
  // Only workers take it. No replay reads a file while the file is replaced.
  private final ReadWriteLock files = new ReentrantReadWriteLock();
  private boolean areChainsMoving;
  private volatile boolean isWhole;
  private volatile boolean isDamaged;
  private volatile boolean hasKeptBatches;

  JournalContent(
      Map<LogKey, JournalChain> chains, boolean isWhole, boolean isDamaged, long sizeBytes) {
    this.chains = new ConcurrentHashMap<>(chains);
    this.isWhole = isWhole;
    this.isDamaged = isDamaged;
    this.sizeBytes = sizeBytes;
  }

  /** As after a clean stop. */
  public static JournalContent none() {
    return new JournalContent(Map.of(), false, false, 0);
  }

  /** False if a file is missing, or a needed block. */
  public boolean isWhole() {
    return isWhole;
  }

  /** Whether entries may be lost, which no stop and no power failure explains. */
  public boolean isDamaged() {
    return isDamaged;
  }

  /** A replay has put batches into a file, because they don't continue their log. */
  public void onBatchesKept() {
    hasKeptBatches = true;
  }

  /** Whether the logs may lack records that the journal had. */
  public boolean mayHaveLostRecords() {
    return isDamaged || hasKeptBatches;
  }

  /** Of the files. */
  long sizeBytes() {
    return sizeBytes;
  }

  public Optional<JournalChain> chain(TopicIdPartition partition) {
    return chain(LogKey.of(partition));
  }

  Optional<JournalChain> chain(LogKey log) {
    return Optional.ofNullable(chains.get(log));
  }

  /** Visits the log's entries that end after the offset. Blocks. */
  public void readAfter(
      Disk disk, TopicIdPartition partition, long offset, JournalChain.Visitor visitor)
      throws IOException {
    files.readLock().lock();
    try {
      chain(partition)
          .filter(_ -> !areChainsMoving)
          .orElseThrow(() -> new IOException("the journal has failed to save the log's entries"))
          .readAfter(disk, offset, visitor);
    } finally {
      files.readLock().unlock();
    }
  }

  /**
   * A log that syncs each record, and whose segments reach this offset, gets all its acknowledged
   * records back. Empty if the journal has no entry of the log, or is damaged.
   */
  public Optional<Long> restoresFrom(TopicIdPartition partition) {
    return chain(partition).filter(_ -> isWhole).map(JournalChain::unbrokenFrom);
  }

  /** A saved log gets no further entries, so its saved chain is the complete chain. */
  void add(JournalContent saved) {
    chains.putAll(saved.chains);
    noteDamageOf(saved);
  }

  /** The entries of the other logs are about to be deleted. Blocks. */
  void keepOnly(Set<LogKey> logs) {
    files.writeLock().lock();
    try {
      chains.keySet().retainAll(logs);
    } finally {
      files.writeLock().unlock();
    }
  }

  /** After a failure, no chain can be read until a move succeeds. Blocks. */
  void moveTo(JournalContent saved, Move move) throws IOException {
    files.writeLock().lock();
    try {
      areChainsMoving = true;
      move.run();
      noteDamageOf(saved);
      chains.keySet().retainAll(saved.chains.keySet());
      chains.replaceAll((log, _) -> saved.chains.get(log));
      areChainsMoving = false;
    } finally {
      files.writeLock().unlock();
    }
  }

  private void noteDamageOf(JournalContent saved) {
    if (saved.isDamaged) {
      isWhole = false;
      isDamaged = true;
    }
  }

  /** The partition's log is open, so the chain is outdated from now on. */
  public void forget(TopicIdPartition partition) {
    chains.remove(LogKey.of(partition));
  }
}
