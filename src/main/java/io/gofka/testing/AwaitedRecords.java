package io.gofka.testing;

import io.smallrye.mutiny.Multi;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The records that have arrived while a test waits for a number of records. Thread-safe. */
final class AwaitedRecords {
  private final String topic;
  private final int count;
  private final List<StoredRecord> seen = new ArrayList<>();

  AwaitedRecords(String topic, int count) {
    this.topic = topic;
    this.count = count;
  }

  /** Completes when enough records have arrived. */
  CompletableFuture<?> read(Multi<StoredRecord> records) {
    return records
        .select()
        .first(count)
        .invoke(this::add)
        .collect()
        .last()
        .subscribeAsCompletionStage();
  }

  private synchronized void add(StoredRecord record) {
    seen.add(record);
  }

  synchronized String missing() {
    return topic + " has " + seen.size() + " of " + count + " records: " + seen;
  }
}
