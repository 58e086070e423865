package io.gofka.metadata.recovery;

import io.gofka.metadata.image.ClusterImage;

/**
 * The whole metadata at one offset: an export, a broker's copy, or the end of a controller's log.
 *
 * @param timestampMs wall clock: when the metadata was exported, or last written
 */
public record MetadataExport(ClusterImage image, long timestampMs) {
  /** The file of a broker's copy, in its metadata directory. */
  public static final String COPY = "copy";
}
