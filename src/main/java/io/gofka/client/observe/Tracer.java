package io.gofka.client.observe;

import io.gofka.client.Header;
import io.gofka.client.value.StoredRecord;
import io.smallrye.mutiny.Context;
import java.util.List;
import java.util.function.Supplier;

/** Begins spans. May be used from any thread; never throws. */
public interface Tracer {
  Tracer NONE = new Tracer() {};

  /** The same for the client with this {@code client.id}. */
  default Tracer of(String clientId) {
    return this;
  }

  /**
   * The current span of the thread, or else the one {@link Span#around} a subscriber.
   *
   * @param subscriber gives Mutiny's context of the subscriber
   */
  default Span current(Supplier<Context> subscriber) {
    return Span.NONE;
  }

  /** The span that a record carries. */
  default Span carriedBy(List<Header> headers) {
    return Span.NONE;
  }

  /** A child of the caller; without a span there, of the current one, or of that in the headers. */
  default Span send(Span caller, String topic, List<Header> headers) {
    return Span.NONE;
  }

  /** A child of the span that the record carries. */
  default Span process(String group, StoredRecord record) {
    return Span.NONE;
  }

  /** Begins a trace, with links to the spans that the records carry. */
  default Span processBatch(String group, List<StoredRecord> records) {
    return Span.NONE;
  }
}
