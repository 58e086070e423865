package io.gofka.streams.query;

import io.gofka.client.GofkaException;
import io.gofka.common.TopicPartition;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.StateEntry;
import io.gofka.streams.topology.Layout;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Reads ranges of one state, page by page. A codec that makes a range runs on subscription. */
record Ranges(StateReader reader, String changelog) {
  /** Of the partitions in which one query looks for a key. */
  private static final int MAX_ASKED_AT_ONCE = 8;

  /**
   * What a key has in its partition. A producer may have put the key into any partition, so it is
   * absent only if no partition has it.
   *
   * @param read reads what the key has in one partition
   */
  <T> Uni<List<T>> ofKey(Datum<?> key, IntFunction<Uni<List<T>>> read) {
    return layout()
        .chain(
            layout -> {
              int expected = layout.partitioning(changelog).of(key);
              return read.apply(expected)
                  .chain(
                      found ->
                          found.isEmpty() && layout.topology().placement().isByProducer(changelog)
                              ? inOthers(expected, layout.partitions(changelog), read)
                              : Uni.createFrom().item(found));
            });
  }

  private <T> Uni<List<T>> inOthers(int expected, int partitions, IntFunction<Uni<List<T>>> read) {
    return Multi.createFrom()
        .range(0, partitions)
        .filter(partition -> partition != expected)
        .onItem()
        .<List<T>>transformToUni(partition -> read.apply(partition))
        .merge(MAX_ASKED_AT_ONCE)
        .filter(found -> !found.isEmpty())
        .collect()
        .asList()
        .map(this::only);
  }

  private <T> List<T> only(List<List<T>> byPartition) {
    if (byPartition.size() > 1) {
      throw new GofkaException.Refused(
          "The key is in %s partitions of %s, because its producers choose partitions in different ways. Add .repartition(name), and ask the state behind it"
              .formatted(byPartition.size(), changelog),
          null);
    }
    return byPartition.isEmpty() ? List.of() : byPartition.get(0);
  }

  /** All of a range in one partition. */
  Uni<List<StateEntry>> in(int partition, KeyRange range) {
    return entries(partition, range).collect().asList();
  }

  Multi<StateEntry> inAllPartitions(Supplier<KeyRange> range) {
    return layout()
        .onItem()
        .transformToMulti(
            layout ->
                Multi.createFrom()
                    .range(0, layout.partitions(changelog))
                    .onItem()
                    .transformToMultiAndConcatenate(partition -> entries(partition, range.get())));
  }

  private Uni<Layout> layout() {
    return reader
        .layout()
        .invoke(
            layout -> {
              if (!layout.hasState(changelog)) {
                throw new IllegalArgumentException(
                    "%s has no state with the changelog %s: ask with a table of the application that runs"
                        .formatted(layout.topology().name(), changelog));
              }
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
