package io.gofka.client.observe;

/** One send, or one call of a handler, until it ends. Used by one thread at a time. */
public final class Observation {
  /** Of a client without instrumentation. */
  public static final Observation NONE =
      new Observation(Meters.NONE, Metric.SEND_DURATION, Metric.SEND_FAILURES, Span.NONE);

  private final Meters meters;
  private final Metric duration;
  private final Metric failures;
  private final Span span;
  private final long startNanos;

  Observation(Meters meters, Metric duration, Metric failures, Span span) {
    this.meters = meters;
    this.duration = duration;
    this.failures = failures;
    this.span = span;
    this.startNanos = meters.nowNanos();
  }

  public Span span() {
    return span;
  }

  /** Adds to a counter of its topic or group. */
  public void add(Metric metric, long amount) {
    meters.add(metric, amount);
  }

  /** Ends a send. */
  public void onStored(byte[] key, byte[] value, int partition, long offset) {
    meters.add(Metric.SEND_RECORDS, 1);
    meters.add(Metric.SEND_BYTES, Observer.sizeOf(key, value));
    span.onStored(partition, offset);
    end(null);
  }

  /**
   * @param failure null after a success
   */
  public void end(Throwable failure) {
    meters.add(duration, meters.nowNanos() - startNanos);
    if (failure != null) {
      meters.add(failures, 1);
      span.onFailure(failure);
    }
    span.end();
  }
}
