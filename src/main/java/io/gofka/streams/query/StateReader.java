package io.gofka.streams.query;

import io.gofka.client.value.CodecWaits;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.topology.Layout;
import io.smallrye.mutiny.Uni;

/** Brings questions to the task that has the state. */
public interface StateReader {
  /** When the numbers of partitions are known. */
  Uni<Layout> layout();

  Uni<Page> read(Question question);

  /** The value of a key in a global table, once that is loaded; {@code null} when there is none. */
  Uni<byte[]> readGlobal(String topic, Bytes key);

  /** As {@link CodecWaits#repeating}, where the subscriber gets its answers. */
  default <T> Uni<T> repeating(Uni<T> query) {
    return CodecWaits.repeating(query, () -> Runnable::run);
  }
}
