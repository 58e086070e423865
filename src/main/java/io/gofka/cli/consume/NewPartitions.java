package io.gofka.cli.consume;

import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.facade.ClientParts;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.client.fetch.ReadLoss;
import io.gofka.client.fetch.Reader;
import io.gofka.client.value.Place;
import io.gofka.common.TopicPartition;
import io.smallrye.mutiny.Multi;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** For {@code --follow}: begins to read partitions that are new, or were away at the start. */
final class NewPartitions {
  /** Each look that finds something adds a stream; further ones wait. */
  private static final int MAX_STREAMS = 1_000;

  private final PartitionOffsets.Lookup lookup;
  private final Reader reader;
  private final Set<TopicPartition> atStart;
  private final Place from;
  private final Set<TopicPartition> read = new HashSet<>();

  /**
   * @param from where a partition begins that was away; a new one is read from its first record
   */
  NewPartitions(PartitionOffsets.Lookup lookup, List<PartitionLayout> atStart, Place from) {
    this.lookup = lookup;
    this.reader = ClientParts.of(lookup.kafka()).reader();
    this.atStart = atStart.stream().map(PartitionLayout::partition).collect(Collectors.toSet());
    this.from = from;
  }

  /** The records from these offsets on, and those of the partitions that the looks add. */
  Multi<KafkaRecord<byte[], byte[]>> follow(
      Map<TopicPartition, Long> starts, Multi<List<PartitionLayout>> looks) {
    read.addAll(starts.keySet());
    return Multi.createBy()
        .concatenating()
        .streams(Multi.createFrom().item(starts), looks.map(this::starts))
        .onItem()
        .transformToMulti(this::read)
        .merge(MAX_STREAMS)
        .map(Supplier::get);
  }

  /** A failure becomes an item, or it would overtake the records that wait in the merge. */
  private Multi<Supplier<KafkaRecord<byte[], byte[]>>> read(Map<TopicPartition, Long> starts) {
    return reader
        .read(OffsetRanges.withoutEnd(starts))
        .<Supplier<KafkaRecord<byte[], byte[]>>>map(record -> () -> record)
        .onFailure(ReadLoss::isCauseOf)
        .recoverWithItem(NewPartitions::failing);
  }

  private static Supplier<KafkaRecord<byte[], byte[]>> failing(Throwable lost) {
    return () -> {
      throw (GofkaException) lost;
    };
  }

  private Map<TopicPartition, Long> starts(List<PartitionLayout> partitions) {
    Map<TopicPartition, Long> starts = new HashMap<>();
    partitions.stream()
        .filter(each -> !read.contains(each.partition()))
        .collect(
            Collectors.groupingBy(
                each -> atStart.contains(each.partition()) ? from : new Place.Earliest()))
        .forEach(
            (place, some) ->
                starts.putAll(lookup.find(some, place, new Place.Latest()).ranges().starts()));
    read.addAll(starts.keySet());
    return starts;
  }
}
