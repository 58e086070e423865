package io.gofka.tools.tiered;

import java.util.Optional;

/**
 * A tiered partition, as its leader reports it; see {@link
 * io.gofka.log.message.MeasureTiers.Partition}.
 */
public record ReportedTier(
    long startOffset,
    long localStartOffset,
    long uploadedEndOffset,
    long bucketBytes,
    long localBytes,
    long waitingBytes,
    long oldestWaitingMs,
    String problem,
    boolean isManifestRead) {

  /** It comes from the manifest, which a new leader has to read in the bucket. */
  public Optional<Long> knownBucketBytes() {
    return isManifestRead ? Optional.of(bucketBytes) : Optional.empty();
  }

  /** Empty while the bucket has none of its records. */
  public Optional<Long> lastUploaded() {
    return Optional.of(uploadedEndOffset - 1).filter(last -> last >= startOffset);
  }
}
