package io.gofka.client.fetch;

import io.gofka.client.Codec;
import io.gofka.client.KafkaRecord;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.NodeConnections;
import io.gofka.client.value.Place;
import io.gofka.client.value.TypedRecord;
import io.gofka.client.value.TypedTopic;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.operators.AbstractMulti;
import io.smallrye.mutiny.subscription.MultiSubscriber;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Reads topics without a group. May be used from any thread. */
public final class Reader {
  private final Cluster cluster;
  private final FetchSettings settings;
  private final NodeConnections connections;
  private final OffsetLookup lookup;
  private final Set<ReadSubscription<?>> open = new HashSet<>(); // Only on the client's event loop.

  public Reader(Cluster cluster, FetchSettings settings) {
    this.cluster = cluster;
    this.settings = settings;
    this.connections = cluster.connections();
    this.lookup = new OffsetLookup(cluster, settings.readCommitted(), Optional.of(connections));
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

  /** Reads offsets that are known already, with one connection to each leader. */
  public Multi<KafkaRecord<byte[], byte[]>> read(OffsetRanges ranges) {
    return read(ranges, Codec.bytes(), Codec.bytes());
  }

  private <K, V> Multi<KafkaRecord<K, V>> read(Range range, Codec<K> key, Codec<V> value) {
    return new AbstractMulti<>() {
      @Override
      public void subscribe(MultiSubscriber<? super KafkaRecord<K, V>> subscriber) {
        new ReadSubscription<KafkaRecord<K, V>>(
                cluster,
                settings,
                lookup,
                open,
                range,
                stored -> new TypedRecord<>(stored, key, value),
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
