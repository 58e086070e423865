package io.gofka.client.queue;

import io.gofka.client.consume.order.HandlerTask.Kind;
import io.gofka.client.consume.order.Task;
import io.gofka.client.value.StoredRecord;
import java.util.List;

/** Records of a queue for one call of a handler, or one dead letter. */
public final class QueueTask implements Task, QueueEffect {
  final List<HeldRecord> records;
  private final Kind kind;
  private final Throwable givenUpFor;

  /** When it has begun, or was last reported as stuck. */
  long reportedAtMs;

  long begunAtMs;

  /** Of a dead letter that can't be stored. */
  int failures;

  int tooLargeLetters;

  private QueueTask(Kind kind, List<HeldRecord> records, Throwable givenUpFor) {
    this.kind = kind;
    this.records = records;
    this.givenUpFor = givenUpFor;
  }

  static QueueTask of(Kind kind, List<HeldRecord> records) {
    return new QueueTask(kind, records, null);
  }

  static QueueTask deadLetter(HeldRecord record, Throwable givenUpFor) {
    return new QueueTask(Kind.DEAD_LETTER, List.of(record), givenUpFor);
  }

  @Override
  public Kind kind() {
    return kind;
  }

  @Override
  public int size() {
    return records.size();
  }

  @Override
  public StoredRecord stored(int index) {
    return records.get(index).stored;
  }

  @Override
  public boolean isInterrupted() {
    return false; // There is only one call.
  }

  @Override
  public Throwable givenUpFor() {
    return givenUpFor;
  }

  @Override
  public int tooLargeLetters() {
    return tooLargeLetters;
  }

  @Override
  public int deliveryCount() {
    return records.stream().mapToInt(record -> record.deliveryCount).max().orElseThrow();
  }

  public long begunAtMs() {
    return begunAtMs;
  }
}
