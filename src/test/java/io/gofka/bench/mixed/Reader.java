package io.gofka.bench.mixed;

import java.time.Duration;

/** Polls with one of Kafka's consumers, and checks each record against what was written. */
interface Reader extends AutoCloseable {
  Duration POLL = Duration.ofMillis(100);

  void poll(Duration timeout);

  /** The number of readable records that haven't arrived. */
  long missing();

  /** Called when all records of a turn have arrived. */
  default void endTurn() {}

  /** Checks that no further record follows the last turn. */
  default void finish() {}

  @Override
  void close();
}
