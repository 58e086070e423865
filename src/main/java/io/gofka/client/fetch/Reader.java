package io.gofka.client.fetch;

import io.gofka.client.Codec;
import io.gofka.client.KafkaRecord;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.NodeConnections;
import io.gofka.client.value.CodecWaits;
import io.gofka.client.value.Place;
import io.gofka.client.value.TypedRecord;
import io.gofka.client.value.TypedTopic;
import io.gofka.common.TopicPartition;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.operators.AbstractMulti;
import io.smallrye.mutiny.subscription.MultiSubscriber;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Reads topics without a group. A read fails if records are deleted before it gets them. May be
 * used from any thread.
 */
public final class Reader {
  private final Cluster cluster;
  private final FetchSettings settings;
  private final NodeConnections connections;
  private final OffsetLookup lookup;
  private final Set<ReadSubscription<?>> open; // Only on the client's event loop.

  public Reader(Cluster cluster, FetchSettings settings) {
    this(cluster, settings, cluster.connections(), new HashSet<>());
  }

  private Reader(
      Cluster cluster,
      FetchSettings settings,
      NodeConnections connections,
      Set<ReadSubscription<?>> open) {
    this.open = open;
    this.cluster = cluster;
    this.settings = settings;
    this.connections = connections;
    this.lookup = new OffsetLookup(cluster, settings.readCommitted(), Optional.of(connections));
  }

  /** A reader that also gets open and aborted transactions. It is closed with this one. */
  public Reader uncommitted() {
    FetchSettings all =
        new FetchSettings(
            settings.minBytes(),
            settings.maxBytes(),
            settings.maxWaitMs(),
            settings.maxPartitionBytes(),
            false,
            settings.rack());
    return new Reader(cluster, all, connections, open);
  }

  /** Where a place is in these partitions. The topic's other partitions need no leader. */
  public Uni<Map<TopicPartition, Long>> offsets(List<TopicPartition> partitions, Place place) {
    // A search by time can wait for a bucket, and would hold up all others on a kept connection.
    OffsetLookup by = place.isTime() ? new OffsetLookup(cluster, settings.readCommitted()) : lookup;
    return cluster.loop().uni(() -> by.find(partitions, place));
  }

  /**
   * Each subscriber reads on its own, from where the positions are when it subscribes.
   *
   * @param partition empty for all
   * @param to empty for no end
   */
  public <K, V> Multi<KafkaRecord<K, V>> read(
      TypedTopic<K, V> topic, OptionalInt partition, Place from, Optional<Place> to) {
    return read(new ReadRange(topic.name(), partition, from, to), topic.key(), topic.value());
  }

  /** Reads exactly these offsets, with one connection to each leader. */
  public Multi<KafkaRecord<byte[], byte[]>> read(OffsetRanges ranges) {
    return read(ranges, Codec.bytes(), Codec.bytes());
  }

  private <K, V> Multi<KafkaRecord<K, V>> read(Range range, Codec<K> key, Codec<V> value) {
    return new AbstractMulti<>() {
      @Override
      public void subscribe(MultiSubscriber<? super KafkaRecord<K, V>> subscriber) {
        new ReadSubscription<TypedRecord<K, V>>(
                cluster,
                settings,
                lookup,
                open,
                range,
                stored -> new TypedRecord<>(stored, key, value),
                bulk ->
                    CodecWaits.prepares(key, value)
                        ? CodecWaits.prepare(
                            key, value, bulk.stream().map(TypedRecord::stored).toList())
                        : CodecWaits.NONE,
                subscriber)
            .begin();
      }
    };
  }

  /** Ends all reading with a failure. Must be called on the client's event loop. */
  public Future<Void> close() {
    IllegalStateException closed = new IllegalStateException("the client is closed");
    return Future.join(List.copyOf(open).stream().map(one -> one.fail(closed)).toList())
        .eventually(connections::close)
        .mapEmpty();
  }
}
