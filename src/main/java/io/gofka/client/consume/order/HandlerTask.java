package io.gofka.client.consume.order;

import io.gofka.client.value.StoredRecord;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Records that are given to a handler together. */
public final class HandlerTask implements Task {
  public enum Kind {
    /** One call for each record, in their order, until one fails. */
    EACH,
    /** One call for all. */
    LIST,
    /** No call: the record is sent to the topic for dead letters. */
    DEAD_LETTER
  }

  final Kind kind;
  final List<PendingRecord> records = new ArrayList<>();

  long sizeBytes;

  /** False while a list still waits for more records. */
  boolean started;

  private volatile boolean interrupted;

  HandlerTask(Kind kind) {
    this.kind = kind;
  }

  @Override
  public Kind kind() {
    return kind;
  }

  /** In the order in which they are handled. Doesn't change once the task is started. */
  public List<PendingRecord> records() {
    return records;
  }

  /** The lanes of its records. */
  Set<Lane> lanes() {
    if (kind != Kind.LIST) {
      return Set.of(records.get(0).lane);
    }
    Set<Lane> lanes = new LinkedHashSet<>();
    records.forEach(record -> lanes.add(record.lane));
    return lanes;
  }

  boolean has(PartitionStay stay) {
    return records.stream().anyMatch(record -> record.stay == stay);
  }

  /** Whether some of its partitions are about to move, or have moved. */
  boolean isMoving() {
    return records.stream().anyMatch(record -> record.stay.ending);
  }

  /** No further record of it is begun. Read by the thread of the handler. */
  void interrupt() {
    interrupted = true;
  }

  @Override
  public int size() {
    return records.size();
  }

  @Override
  public StoredRecord stored(int index) {
    return records.get(index).stored();
  }

  @Override
  public Throwable givenUpFor() {
    return records.get(0).givenUpFor();
  }

  @Override
  public int tooLargeLetters() {
    return records.get(0).tooLargeLetters;
  }

  @Override
  public boolean isInterrupted() {
    return interrupted;
  }
}
