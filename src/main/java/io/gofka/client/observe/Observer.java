package io.gofka.client.observe;

import io.gofka.client.Header;
import io.gofka.client.value.StoredRecord;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** The meters and the tracer of one client. May be used from any thread. */
public final class Observer {
  public static final Observer NONE = new Observer(Meters.NONE, Tracer.NONE, "");

  private static final List<Metric> OF_SENDS =
      List.of(
          Metric.SEND_RECORDS,
          Metric.SEND_BYTES,
          Metric.SEND_FAILURES,
          Metric.SEND_RETRIES,
          Metric.SEND_DURATION);
  private static final List<Metric> OF_READS = List.of(Metric.READ_RECORDS, Metric.READ_BYTES);

  private final Meters meters;
  private final Meters reads;
  private final Tracer tracer;

  /** Each tells whether one connection is closed. */
  private final Set<BooleanSupplier> connections = ConcurrentHashMap.newKeySet();

  public Observer(Meters registry, Tracer library, String clientId) {
    this.meters = registry.open(List.of(Metric.CONNECTIONS_FAILURES), "client", clientId);
    this.reads = meters.open(List.of());
    this.tracer = library.of(clientId);
    meters.gauge(Metric.CONNECTIONS_OPEN, this::openConnections);
  }

  /** Closing them removes all meters of the client. */
  public Meters meters() {
    return meters;
  }

  public Tracer tracer() {
    return tracer;
  }

  @SuppressWarnings("ReferenceEquality") // NONE is a single object.
  public boolean hasMeters() {
    return meters != Meters.NONE;
  }

  /** Whether it has meters or spans. */
  @SuppressWarnings("ReferenceEquality") // NONE is a single object.
  public boolean isOn() {
    return hasMeters() || tracer != Tracer.NONE;
  }

  /** Begins a send that has a span. */
  public Observation send(Span caller, String topic, List<Header> headers) {
    return send(topic, tracer.send(caller, topic, headers));
  }

  /** Begins a send. */
  public Observation send(String topic, Span span) {
    return isOn()
        ? new Observation(
            meters.ofTopic(OF_SENDS, topic), Metric.SEND_DURATION, Metric.SEND_FAILURES, span)
        : Observation.NONE;
  }

  /** A record was read without a group. */
  public void onRead(StoredRecord record) {
    Meters ofTopic = reads.ofTopic(OF_READS, record.topic());
    ofTopic.add(Metric.READ_RECORDS, 1);
    ofTopic.add(Metric.READ_BYTES, sizeOf(record.key(), record.value()));
  }

  public void onConnected(BooleanSupplier isClosed) {
    if (hasMeters()) {
      connections.removeIf(BooleanSupplier::getAsBoolean);
      connections.add(isClosed);
    }
  }

  private long openConnections() {
    connections.removeIf(BooleanSupplier::getAsBoolean);
    return connections.size();
  }

  static long sizeOf(byte[] key, byte[] value) {
    return (key == null ? 0L : key.length) + (value == null ? 0 : value.length);
  }
}
