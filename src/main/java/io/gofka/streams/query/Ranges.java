package io.gofka.streams.query;

import io.gofka.common.TopicPartition;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.StateEntry;
import io.gofka.streams.topology.Partitioning;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.function.Supplier;

/** Reads ranges of one state, page by page. A codec that makes a range runs on subscription. */
record Ranges(StateReader reader, String changelog) {
  /** All of a range in the partition of a key. */
  Uni<List<StateEntry>> ofKey(Datum<?> key, Supplier<KeyRange> range) {
    return partitioning().chain(keys -> entries(keys.of(key), range.get()).collect().asList());
  }

  Multi<StateEntry> inAllPartitions(Supplier<KeyRange> range) {
    return partitioning()
        .onItem()
        .transformToMulti(
            keys ->
                Multi.createFrom()
                    .range(0, keys.partitions())
                    .onItem()
                    .transformToMultiAndConcatenate(partition -> entries(partition, range.get())));
  }

  private Uni<Partitioning<?>> partitioning() {
    return reader
        .layout()
        .map(
            layout -> {
              if (!layout.hasState(changelog)) {
                throw new IllegalArgumentException(
                    "%s has no state with the changelog %s: ask with a table of the application that runs"
                        .formatted(layout.topology().name(), changelog));
              }
              return layout.partitioning(changelog);
            });
  }

  private Multi<StateEntry> entries(int partition, KeyRange range) {
    KeyRange[] rest = {range};
    return Multi.createBy()
        .repeating()
        .uni(
            () ->
                reader
                    .read(new Question(new TopicPartition(changelog, partition), rest[0]))
                    .invoke(
                        page ->
                            rest[0] =
                                page.hasMore()
                                    ? range.after(
                                        page.entries().get(page.entries().size() - 1).key())
                                    : range))
        .whilst(Page::hasMore)
        .onItem()
        .transformToMultiAndConcatenate(page -> Multi.createFrom().iterable(page.entries()));
  }
}
