package io.gofka.cli.record;

import io.gofka.common.Clock;
import io.gofka.common.SettingValues;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicRisks;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.input.TopicRules;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Recognises records that are older than their topic keeps, so that retention deletes them at its
 * next check.
 *
 * @param retentionMs empty if the topic has no such limit, or if it isn't known
 * @param clusterOptions for the suggested command
 */
record OldRecords(String topic, Optional<Long> retentionMs, ShellCommand clusterOptions) {
  static final OldRecords NONE = new OldRecords("", Optional.empty(), ShellCommand.NONE);

  private static final String RETENTION_MS = "retention.ms";

  static OldRecords in(Tools tools, String topic, Duration limit, ShellCommand clusterOptions) {
    Map<String, String> values = TopicRules.settingsOf(tools, topic, limit).await().indefinitely();
    return new OldRecords(
        topic,
        TopicRisks.limit(values, RETENTION_MS).filter(any -> TopicRisks.deletes(values)),
        clusterOptions);
  }

  boolean include(Instant timestamp) {
    return retentionMs.isPresent()
        && Clock.SYSTEM.timestampMs() - timestamp.toEpochMilli() > retentionMs.get();
  }

  String warning() {
    return "the record is older than the %s that %s keeps, so retention may delete it within minutes. To keep such records, run: %s"
        .formatted(
            SettingValues.inWords(RETENTION_MS, "" + retentionMs.orElseThrow()),
            topic,
            ShellCommand.of("gofka configs set topic %s retention.ms=-1", topic)
                .followedBy(clusterOptions));
  }
}
