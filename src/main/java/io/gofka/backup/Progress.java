package io.gofka.backup;

/** Hears how far a long task is. It is called often, and on any thread. */
public interface Progress {
  Progress NONE = (bytes, doneOffsets, allOffsets) -> {};

  /**
   * @param bytes of batches so far
   * @param allOffsets of all partitions together, as far as they are known
   */
  void onProgress(long bytes, long doneOffsets, long allOffsets);
}
