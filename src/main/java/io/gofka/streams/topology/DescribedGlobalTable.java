package io.gofka.streams.topology;

import io.gofka.client.GofkaException;
import io.gofka.client.value.OwnTypes;
import io.gofka.client.value.TypedTopic;
import io.gofka.streams.GlobalTable;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.OperatorContext;
import io.gofka.streams.state.Bytes;
import java.util.Objects;

/** A {@link GlobalTable}. */
public record DescribedGlobalTable<K, V>(Description app, TypedTopic<K, V> topic)
    implements GlobalTable<K, V> {
  public static <K, V> DescribedGlobalTable<K, V> of(GlobalTable<K, V> table) {
    if (Objects.requireNonNull(table, "table") instanceof DescribedGlobalTable<K, V> ours) {
      return ours;
    }
    throw OwnTypes.refuse("GlobalTable", "Streams.globalTable");
  }

  /** {@code null} when there is none, or no key. */
  V row(OperatorContext context, K key) {
    if (key == null) {
      return null;
    }
    byte[] stored =
        context.globalTable(topic.name()).get(new Bytes(Datum.key(key, topic.key()).bytes()));
    try {
      return decode(key, stored);
    } catch (GofkaException.BadData badRow) {
      // The record that looks the row up is good, so no policy may give it up.
      throw GofkaException.Unavailable.inCodec(
          badRow.getMessage()
              + ". Write a new value or a tombstone for that key, or correct the codec",
          badRow);
    }
  }

  /** {@code null} when the key has no row. */
  public V decode(K key, byte[] stored) {
    return Datum.decodeOrNull(
        stored,
        topic.value(),
        () -> "the value of the key %.100s in the global table %s".formatted(key, topic.name()));
  }
}
