package io.gofka.streams.topology;

import io.gofka.client.Codec;
import io.gofka.streams.Table;
import io.gofka.streams.operator.ExpiringRows;
import io.gofka.streams.operator.Operator;
import io.gofka.streams.operator.OperatorContext;
import io.gofka.streams.operator.TableView;
import io.gofka.streams.operator.Times;
import io.gofka.streams.state.StateFormat;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;

/** Describes a table whose rows expire. */
record TimeToLive(long durationMs) {
  /** Stored with the table's name, because its state has another format than a plain table's. */
  static final String TRAIT = "with a time to live";

  static TimeToLive of(Duration duration) {
    return new TimeToLive(Times.of(duration, 1, "a time to live"));
  }

  /** Adds a node that keeps the table under a name that is claimed. */
  <K, V> Table<K, V> table(
      Description app,
      String name,
      String label,
      Node.Input input,
      Codec<K> keyCodec,
      Codec<V> codec,
      boolean hasGrace,
      BiFunction<OperatorContext, TableView<K, V, V>, Operator<K, ?>> storing) {
    StateSpec state = app.state(name, StateFormat.TIMED);
    TableView<K, V, V> view =
        TableView.of(state.changelog(), state.format(), keyCodec, codec).expiringAfter(durationMs);
    Node node =
        app.add(
            label + ", time to live " + Times.text(durationMs),
            List.of(input),
            context -> new ExpiringRows<>(context, view, storing.apply(context, view)));
    node.state = state;
    node.isTimed = true;
    node.expiresRows = true;
    app.noteCodecs(name, keyCodec, codec);
    return new DescribedTable<>(app, name, node.output(0), view, codec, hasGrace);
  }
}
