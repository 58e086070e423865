package io.gofka.tools.input;

import io.gofka.client.NewRecord;
import io.gofka.common.SettingValues;
import io.gofka.common.TopicRisks;
import java.util.Map;

/**
 * Recognises records that are older than their topic keeps. The brokers acknowledge them, and
 * retention may delete them at its next check.
 */
public record OldRecords(long retentionMs) {
  /** Sends them all the same. */
  public static final String OPTION = "--allow-old-records";

  public static final OldRecords NONE = new OldRecords(Long.MAX_VALUE);

  private static final String RETENTION_MS = "retention.ms";

  /**
   * Among the records that a topic has.
   *
   * @param settings of the topic; without them, no record is old
   */
  public static OldRecords storedIn(Map<String, String> settings) {
    return TopicRisks.deletes(settings)
        ? TopicRisks.limit(settings, RETENTION_MS).map(OldRecords::new).orElse(NONE)
        : NONE;
  }

  /** Among the records that are sent to a topic, which may replace their timestamps. */
  public static OldRecords sentTo(Map<String, String> settings) {
    return TopicRules.keepsTimestamps(settings) ? storedIn(settings) : NONE;
  }

  public boolean include(NewRecord record, long timestampMs) throws BadLineException {
    return !equals(NONE)
        && include(RecordInput.encoded(record, timestampMs).timestampMs(), timestampMs);
  }

  public boolean include(long ofRecordMs, long timestampMs) {
    return timestampMs - ofRecordMs > retentionMs;
  }

  public String reason(String topic) {
    return "the record is older than the %s that %s keeps, so retention may delete it within minutes"
        .formatted(SettingValues.inWords(RETENTION_MS, Long.toString(retentionMs)), topic);
  }

  /**
   * @param keeping what to do so that the topic keeps such records
   */
  public String refusal(String topic, String keeping) {
    return "%s. To send it all the same, add %s. To keep such records, %s"
        .formatted(reason(topic), OPTION, keeping);
  }
}
