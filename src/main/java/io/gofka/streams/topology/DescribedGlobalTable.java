package io.gofka.streams.topology;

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
    return key == null
        ? null
        : Datum.valueOf(
            Datum.stored(
                context.globalTable(topic.name()).get(new Bytes(Datum.encode(key, topic.key()))),
                topic.value()));
  }
}
