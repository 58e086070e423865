package io.gofka.streams.simulation;

import io.gofka.client.value.StoredRecord;
import io.gofka.simulation.Violation;
import io.gofka.streams.status.DropReader;
import io.gofka.streams.status.DropRecords;
import io.gofka.streams.status.StatusReader;
import io.gofka.streams.status.StoredDrops;
import io.gofka.streams.task.Drops;
import io.gofka.streams.topology.InternalTopics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The counts of late and skipped records that an application has committed. */
final class CommittedDrops {
  private final String application;
  private final StatusReader status;
  private final List<StoredRecord> counts = new ArrayList<>();
  private final Map<String, Long> recordsByTopic = new HashMap<>();

  CommittedDrops(String application) {
    this.application = application;
    this.status = new StatusReader(application);
  }

  void onCommitted(StoredRecord record) {
    recordsByTopic.merge(record.topic(), 1L, Long::sum);
    if (record.topic().equals(InternalTopics.streams(application))) {
      status.add(record.key(), record.value());
    } else if (record.topic().equals(InternalTopics.dropCounts(application))) {
      counts.add(record);
    }
  }

  StoredDrops stored() {
    var reader =
        new DropReader(new DropRecords(application, status.application().identity().orElseThrow()));
    counts.forEach(record -> reader.add(record.key(), record.value()));
    return reader.drops();
  }

  Drops of(String operator) {
    return stored().totals().getOrDefault(operator, Drops.NONE);
  }

  long recordsIn(String topic) {
    return recordsByTopic.getOrDefault(topic, 0L);
  }

  /**
   * @param topic gets the operator's {@code late()}
   */
  void requireLate(String operator, String topic) {
    if (of(operator).late() != recordsIn(topic)) {
      throw new Violation(
          "each late record is counted once",
          "%s has %s, and %s has %s records"
              .formatted(operator, of(operator), topic, recordsIn(topic)));
    }
  }
}
