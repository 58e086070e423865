package io.gofka.cli.copy;

import io.gofka.cli.ClientConnection;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.common.Clock;
import io.gofka.common.ShellCommand;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.input.OldRecords;
import io.gofka.tools.input.TopicRules;
import java.time.Instant;
import java.util.Map;

/**
 * Refuses a record that the target's retention would delete at once, if the source keeps records
 * for longer. Otherwise the record only gets a warning: retention deletes whole segments, so most
 * topics have some records that are past it, and each copy of them would fail.
 */
final class RetentionCheck {
  private final ClientConnection there;
  private final Gofka kafka;
  private final CopyRun.Target target;
  private final OldRecords atSource;

  /** Null before the first record, when the target may not exist. */
  private OldRecords atTarget;

  private boolean hasWarned;

  RetentionCheck(
      ClientConnection there, Gofka kafka, CopyRun.Target target, Map<String, String> ofSource) {
    this.there = there;
    this.kafka = kafka;
    this.target = target;
    this.atSource = OldRecords.storedIn(ofSource);
  }

  static Map<String, String> settings(ClientConnection connection, Gofka kafka, String topic) {
    return TopicRules.settingsOf(Tools.of(kafka), topic, connection.timeout())
        .await()
        .indefinitely();
  }

  /** The target must exist. */
  void check(KafkaRecord<byte[], byte[]> record) {
    if (atTarget == null) {
      atTarget = OldRecords.sentTo(settings(there, kafka, target.name()));
    }
    if (hasWarned
        || record.timestamp().isBefore(Instant.EPOCH) // Its copy gets the present time.
        || !atTarget.include(record.timestamp().toEpochMilli(), Clock.SYSTEM.timestampMs())) {
      return;
    }
    String place =
        "Record %s-%s@%s: ".formatted(record.topic(), record.partition(), record.offset());
    if (atTarget.retentionMs() < atSource.retentionMs()) {
      throw new GofkaException.Refused(
          place + atTarget.refusal(target.name(), keeping()), "OLD_RECORD");
    }
    hasWarned = true;
    there.warn(place + atTarget.reason(target.name()) + ", as at the source");
  }

  private String keeping() {
    return target.creation().isPresent()
        ? "add --config retention.ms=-1"
        : "run "
            + ShellCommand.of("gofka configs set topic %s retention.ms=-1", target.name())
                .followedBy(there.clusterOptions())
                .inQuotes();
  }
}
