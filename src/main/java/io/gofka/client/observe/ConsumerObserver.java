package io.gofka.client.observe;

import io.gofka.client.value.StoredRecord;
import java.util.List;

/** The meters and spans of one consumer, of a group or a queue. May be used from any thread. */
public final class ConsumerObserver {
  private static final List<Metric> OF_GROUP =
      List.of(
          Metric.CONSUMER_DURATION,
          Metric.CONSUMER_FAILURES,
          Metric.CONSUMER_RETRIES,
          Metric.CONSUMER_DEAD_LETTERS,
          Metric.CONSUMER_SKIPPED,
          Metric.CONSUMER_MISSED,
          Metric.CONSUMER_REBALANCES);
  private static final List<Metric> OF_TOPIC =
      List.of(Metric.CONSUMER_RECORDS, Metric.CONSUMER_BYTES);

  private final Observer client;
  private final String group;
  private final boolean hasBatches;
  private final Meters meters;

  public ConsumerObserver(Observer client, String group, boolean hasBatches) {
    this.client = client;
    this.group = group;
    this.hasBatches = hasBatches;
    this.meters = client.meters().open(OF_GROUP, "group", group);
  }

  /** Closing them removes all meters of the consumer. */
  public Meters meters() {
    return meters;
  }

  /** Begins a call of the handler, or a delivery. */
  public Observation process(List<StoredRecord> records) {
    if (!client.isOn()) {
      return Observation.NONE;
    }
    for (StoredRecord record : records) {
      Meters ofTopic = meters.ofTopic(OF_TOPIC, record.topic());
      ofTopic.add(Metric.CONSUMER_RECORDS, 1);
      ofTopic.add(Metric.CONSUMER_BYTES, Observer.sizeOf(record.key(), record.value()));
    }
    Tracer tracer = client.tracer();
    Span span =
        hasBatches ? tracer.processBatch(group, records) : tracer.process(group, records.get(0));
    return new Observation(meters, Metric.CONSUMER_DURATION, Metric.CONSUMER_FAILURES, span);
  }
}
