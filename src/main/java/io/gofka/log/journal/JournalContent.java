package io.gofka.log.journal;

import io.gofka.common.TopicIdPartition;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** What a start has found in a journal. For all threads. */
public final class JournalContent {
  /** Entries have no topic names. */
  record Key(UUID topicId, int partition) {}

  private final Map<Key, JournalChain> chains;
  private final boolean isWhole;
  private final boolean isDamaged;
  private final long sizeBytes;
  private volatile boolean hasKeptBatches;

  JournalContent(
      Map<Key, JournalChain> chains, boolean isWhole, boolean isDamaged, long sizeBytes) {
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
    return Optional.ofNullable(chains.get(keyOf(partition)));
  }

  /**
   * A log that syncs each record, and whose segments reach this offset, gets all its acknowledged
   * records back. Empty if the journal has no entry of the log, or is damaged.
   */
  public Optional<Long> restoresFrom(TopicIdPartition partition) {
    return chain(partition).filter(_ -> isWhole).map(JournalChain::unbrokenFrom);
  }

  /** The files are about to be replaced. */
  void clear() {
    chains.clear();
  }

  /** The partition's log is open, so the chain is outdated from now on. */
  public void forget(TopicIdPartition partition) {
    chains.remove(keyOf(partition));
  }

  private static Key keyOf(TopicIdPartition partition) {
    return new Key(partition.topicId(), partition.partition());
  }
}
