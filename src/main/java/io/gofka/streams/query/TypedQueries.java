package io.gofka.streams.query;

import io.gofka.client.value.TypedTopic;
import io.gofka.streams.GlobalTable;
import io.gofka.streams.Queries;
import io.gofka.streams.Table;
import io.gofka.streams.Window;
import io.gofka.streams.WindowedTable;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.PlacedCodec;
import io.gofka.streams.operator.TableView;
import io.gofka.streams.operator.Times;
import io.gofka.streams.operator.WindowState;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.StateEntry;
import io.gofka.streams.topology.DescribedGlobalTable;
import io.gofka.streams.topology.DescribedTable;
import io.gofka.streams.topology.DescribedWindows;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** {@link Queries}, for whoever can read ranges of state. */
public interface TypedQueries extends Queries {
  StateReader reader();

  @Override
  default <K, V> Uni<Optional<V>> get(Table<K, V> table, K key) {
    TableView<K, ?, V> view = DescribedTable.of(table).view();
    Datum<K> asked = Datum.key(Objects.requireNonNull(key, "key"), view.keyCodec());
    var ranges = new Ranges(reader(), view.changelog());
    return reader()
        .repeating(
            ranges
                .ofKey(
                    asked, partition -> ranges.in(partition, KeyRange.only(view.storedKey(asked))))
                .map(
                    entries ->
                        entries.stream().findFirst().map(entry -> view.row(key, entry.value()))));
  }

  @Override
  default <K, V> Uni<Optional<V>> get(GlobalTable<K, V> table, K key) {
    TypedTopic<K, V> topic = DescribedGlobalTable.of(table).topic();
    Objects.requireNonNull(key, "key");
    return reader()
        .repeating(
            reader()
                .layout()
                .invoke(
                    layout -> {
                      if (layout.topology().globalTables().stream()
                          .noneMatch(each -> each.name().equals(topic.name()))) {
                        throw new IllegalArgumentException(
                            topic.name() + " is no global table of " + layout.topology().name());
                      }
                    })
                .chain(
                    () ->
                        reader()
                            .readGlobal(
                                topic.name(), new Bytes(Datum.key(key, topic.key()).bytes())))
                .map(
                    stored ->
                        Optional.ofNullable(stored)
                            .map(bytes -> DescribedGlobalTable.of(table).decode(key, bytes))));
  }

  @Override
  default <K, V> Multi<Map.Entry<K, V>> scan(Table<K, V> table) {
    TableView<K, ?, V> view = DescribedTable.of(table).view();
    return rows(view, view.format()::allRows);
  }

  @Override
  default <K, V> Multi<Map.Entry<K, V>> scan(Table<K, V> table, K from, K to) {
    TableView<K, ?, V> view = DescribedTable.of(table).view();
    Datum<K> first = Datum.key(Objects.requireNonNull(from, "from"), view.keyCodec());
    Datum<K> end = Datum.key(Objects.requireNonNull(to, "to"), view.keyCodec());
    return rows(view, () -> KeyRange.of(view.storedKey(first), view.storedKey(end)));
  }

  private <K, V> Multi<Map.Entry<K, V>> rows(TableView<K, ?, V> view, Supplier<KeyRange> range) {
    Function<StateEntry, Optional<Map.Entry<K, V>>> decode =
        entry -> {
          K key = Datum.storedKey(view.format().rowOf(entry.key()), view.keyCodec()).value();
          return Optional.ofNullable(view.row(key, entry.value())).map(row -> Map.entry(key, row));
        };
    var ranges = new Ranges(reader(), view.changelog());
    boolean mayWait =
        view.keyCodec() instanceof PlacedCodec || view.storedCodec() instanceof PlacedCodec;
    Multi<Optional<Map.Entry<K, V>>> rows =
        mayWait
            ? reader()
                .repeating(Uni.createFrom().item(range))
                .onItem()
                .transformToMulti(keys -> ranges.inAllPartitions(() -> keys))
                .onItem()
                .transformToUniAndConcatenate(
                    entry -> reader().repeating(Uni.createFrom().item(entry).map(decode)))
            : ranges.inAllPartitions(range).map(decode);
    return rows.filter(Optional::isPresent).map(Optional::orElseThrow);
  }

  @Override
  default <K, A> Multi<Window<K, A>> windows(
      WindowedTable<K, ?, A> table, K key, Instant from, Instant to) {
    WindowState<K, ?, A> state = DescribedWindows.stateOf(table);
    return new WindowQuery<>(
            new Ranges(reader(), state.changelog()),
            state,
            Datum.key(Objects.requireNonNull(key, "key"), state.keyCodec()),
            Times.of(from),
            Times.of(to))
        .windows();
  }
}
