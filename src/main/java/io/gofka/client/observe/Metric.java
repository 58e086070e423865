package io.gofka.client.observe;

import java.util.Locale;

/** The meters. All meters of one name must have the same tag keys, or Prometheus refuses them. */
public enum Metric {
  CONNECTIONS_OPEN(Type.GAUGE, "Open connections to brokers"),
  CONNECTIONS_FAILURES(Type.COUNTER, "Attempts to connect that have failed"),
  BUFFER_USED_BYTES(Type.GAUGE, "Memory of records that wait for their answer"),
  BUFFER_LIMIT_BYTES(Type.GAUGE, "buffer.memory of all producers"),
  SEND_RECORDS(Type.COUNTER, "Records that the broker has stored"),
  SEND_BYTES(Type.COUNTER, "Size of the keys and values that the broker has stored"),
  SEND_FAILURES(Type.COUNTER, "Records whose send has failed"),
  SEND_RETRIES(Type.COUNTER, "Records that were sent to a broker again"),
  SEND_DURATION(Type.TIMER, "Time from a send to its answer"),
  READ_RECORDS(Type.COUNTER, "Records that were read without a group"),
  READ_BYTES(Type.COUNTER, "Size of the keys and values that were read without a group"),
  CONSUMER_RECORDS(Type.COUNTER, "Records that were given to a handler or subscriber"),
  CONSUMER_BYTES(Type.COUNTER, "Size of the keys and values that were consumed"),
  CONSUMER_DURATION(Type.TIMER, "Time of a handler's call, or until a delivery is acknowledged"),
  CONSUMER_FAILURES(Type.COUNTER, "Calls of a handler that have failed"),
  CONSUMER_RETRIES(Type.COUNTER, "Failures after which a record or batch is tried again"),
  CONSUMER_DEAD_LETTERS(Type.COUNTER, "Records that were given up as dead letters"),
  CONSUMER_SKIPPED(Type.COUNTER, "Records that were skipped or rejected"),
  CONSUMER_MISSED(Type.COUNTER, "Offsets that were deleted before the group had read them"),
  CONSUMER_REBALANCES(Type.COUNTER, "Times that the consumer has got or given up partitions"),
  CONSUMER_LAG(Type.GAUGE, "Offsets from the first record that isn't done to the end"),
  STREAMS_PROCESSED(Type.COUNTER, "Records that tasks have processed"),
  STREAMS_LATE(Type.COUNTER, "Records that came too late"),
  STREAMS_SKIPPED(Type.COUNTER, "Records that were left out, dead letters included"),
  STREAMS_TASKS(Type.GAUGE, "Tasks in a phase"),
  STREAMS_LAG(Type.GAUGE, "Offsets that a task still has to read");

  enum Type {
    COUNTER,
    TIMER,
    GAUGE
  }

  final Type type;
  final String description;

  Metric(Type type, String description) {
    this.type = type;
    this.description = description;
  }

  /** Such as {@code gofka.client.send.records}. */
  public String meterName() {
    String prefix = name().startsWith("STREAMS") ? "gofka." : "gofka.client.";
    return prefix + name().toLowerCase(Locale.ROOT).replace('_', '.');
  }
}
