package io.gofka.dashboard.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.gofka.dashboard.cluster.Section;
import java.util.Map;

/**
 * A partition, as its leader reports it.
 *
 * @param startOffset of the oldest record
 * @param endOffset of the next record
 * @param sizeBytes of one replica on disk
 * @param bytesPerSecond that are appended
 * @param recordsPerSecond that are appended
 * @param followers their log end offsets by broker, as far as the leader knows them
 */
public record ReportedPartition(
    @JsonProperty("start") long startOffset,
    @JsonProperty("end") long endOffset,
    @JsonProperty("hw") long highWatermark,
    @JsonProperty("size") long sizeBytes,
    @JsonProperty("in") double bytesPerSecond,
    @JsonProperty("records") double recordsPerSecond,
    Map<Integer, Long> followers) {
  /**
   * Those that the broker leads, by topic and partition. Measured for each report while there are
   * few, and every 5 seconds from 20,000 on.
   */
  public static final Section<Map<String, Map<Integer, ReportedPartition>>> SECTION =
      new Section<>("partitions") {};
}
