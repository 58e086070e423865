package io.gofka.client.consume.order;

import io.gofka.client.value.StoredRecord;
import java.util.List;
import java.util.stream.IntStream;

/** What handlers see of the records that are given to them together, in a group or a queue. */
public interface Task {
  HandlerTask.Kind kind();

  /** The number of records. */
  int size();

  StoredRecord stored(int index);

  default List<StoredRecord> stored() {
    return IntStream.range(0, size()).mapToObj(this::stored).toList();
  }

  /** Whether no further record is to be begun. Read by the thread of the handler. */
  boolean isInterrupted();

  /** The last failure of a record that becomes a dead letter. */
  Throwable givenUpFor();

  /** How often that dead letter was refused for its size. */
  int tooLargeLetters();

  /** The highest of its records. Only queues count deliveries. */
  default int deliveryCount() {
    return 1;
  }
}
