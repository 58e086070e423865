package io.gofka.dashboard.report;

import io.gofka.dashboard.cluster.Section;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One of the records that producers have appended since the last but one report.
 *
 * @param key text of up to 64 characters, or hexadecimal digits after {@code 0x}. Keys are content
 *     of records: only views for those who may read records may show them
 */
public record ReportedSample(long offset, long at, String client, Optional<String> key) {
  /** By topic and partition, for the interest {@code {topics: [name]}}. */
  public static final Section<Map<String, Map<Integer, List<ReportedSample>>>> SECTION =
      new Section<>("samples") {};
}
