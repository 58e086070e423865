package io.gofka.metadata.image;

/**
 * What counts of one partition in the bucket. Generation, start and end never fall.
 *
 * @param generation of the manifest; the first one has 1
 * @param manifest its key below the brokers' prefix; empty before the first commit. That of a
 *     restored topic is in the old folder until the next commit.
 * @param startOffset the first offset that clients may read; may be above the end and above the
 *     manifest's start
 * @param endOffset after the last uploaded batch
 * @param lastEpoch the leader epoch of that batch; -1 without a batch, or if a restore or recovery
 *     could not find the epoch
 */
public record TierPointer(
    long generation, String manifest, long startOffset, long endOffset, int lastEpoch) {
  public static final TierPointer EMPTY = new TierPointer(0, "", 0, 0, -1);

  public boolean hasManifest() {
    return !manifest.isEmpty();
  }

  /** Where the next upload begins. Replicas don't need the records below it. */
  public long nextOffset() {
    return Math.max(startOffset, endOffset);
  }

  public TierPointer withStartAtLeast(long offset) {
    return new TierPointer(
        generation, manifest, Math.max(startOffset, offset), endOffset, lastEpoch);
  }
}
