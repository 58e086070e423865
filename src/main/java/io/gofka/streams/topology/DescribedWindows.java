package io.gofka.streams.topology;

import io.gofka.client.Codec;
import io.gofka.client.value.OwnTypes;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Window;
import io.gofka.streams.WindowedTable;
import io.gofka.streams.operator.OwnCodecs;
import io.gofka.streams.operator.WindowState;
import io.gofka.streams.operator.Windowing;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A {@link WindowedTable}. */
public final class DescribedWindows<K, V, A> implements WindowedTable<K, V, A> {
  private final Description app;
  private final Node node;
  private final WindowState<K, V, A> state;
  private final Optional<Codec<V>> codec;

  DescribedWindows(
      Description app, Node node, WindowState<K, V, A> state, Optional<Codec<V>> codec) {
    this.app = app;
    this.node = node;
    this.state = state;
    this.codec = codec;
  }

  public static <K, A> WindowState<K, ?, A> stateOf(WindowedTable<K, ?, A> table) {
    if (Objects.requireNonNull(table, "table") instanceof DescribedWindows<K, ?, A> ours) {
      return ours.state;
    }
    throw OwnTypes.refuse("WindowedTable", "KeyedStream.aggregate");
  }

  @Override
  public KeyedStream<K, Window<K, A>> results() {
    return output("results", Windowing.RESULTS, windowCodec());
  }

  @Override
  public KeyedStream<K, Window<K, A>> updates() {
    return output("updates", Windowing.UPDATES, windowCodec());
  }

  @Override
  public KeyedStream<K, V> late() {
    return output("late", Windowing.LATE, codec);
  }

  private Optional<Codec<Window<K, A>>> windowCodec() {
    return state.aggregator().codec().map(value -> OwnCodecs.window(state.keyCodec(), value));
  }

  private <R> KeyedStream<K, R> output(String label, int output, Optional<Codec<R>> values) {
    return new DescribedStream<>(
        app,
        app.addPlain(label, List.of(node.output(output))).output(0),
        state.keyCodec(),
        values,
        true);
  }
}
