package io.gofka.client.group;

import io.gofka.client.connection.Cluster;
import io.gofka.client.value.Place;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Reads the offsets of a group once no open transaction can change them (KIP-447). Confined to the
 * client's event loop.
 */
public final class StableOffsets {
  private static final int RETRY_MS = 10;
  private static final int MAX_RETRY_MS = 250;

  private final Cluster cluster;
  private final CoordinatorLink coordinator;
  private final GroupOffsets offsets;

  public StableOffsets(Cluster cluster, String group) {
    this.cluster = cluster;
    this.coordinator = new CoordinatorLink(cluster, group);
    var outsider =
        new Membership(
            group, Optional.empty(), new Subscription.ToTopics(Set.of()), new Place.Earliest(), "");
    this.offsets =
        new GroupOffsets(
            cluster,
            coordinator,
            outsider,
            new TopicIds(cluster, coordinator, topic -> Optional.empty()));
  }

  /**
   * Those without an offset are missing. Asks again while it may help, for the time-out of one
   * request.
   *
   * @param reader gets each offset with its metadata
   */
  public <T> Future<Map<TopicPartition, T>> fetch(
      Collection<TopicPartition> partitions, BiFunction<Long, String, T> reader) {
    return read(() -> offsets.fetch(partitions), reader);
  }

  /** The same, but an offset may be one that a transaction is about to replace. */
  public <T> Future<Map<TopicPartition, T>> fetchAny(
      Collection<TopicPartition> partitions, BiFunction<Long, String, T> reader) {
    return read(() -> offsets.fetchAny(partitions), reader);
  }

  private <T> Future<Map<TopicPartition, T>> read(
      Supplier<Future<Map<TopicPartition, GroupOffsets.Committed>>> request,
      BiFunction<Long, String, T> reader) {
    return cluster
        .repeat(
            () -> ask(request),
            MemberRequests::isTemporary,
            cluster.settings().requestTimeoutMs(),
            cluster.retryPauses(RETRY_MS, MAX_RETRY_MS))
        .map(
            found -> {
              Map<TopicPartition, T> read = new HashMap<>();
              found.forEach(
                  (partition, each) ->
                      read.put(partition, reader.apply(each.point().offset(), each.metadata())));
              return read;
            });
  }

  private <T> Future<T> ask(Supplier<Future<T>> request) {
    return coordinator.isClosed()
        ? Future.failedFuture(new IllegalStateException("the reader of offsets is closed"))
        : request.get();
  }

  public Future<Void> close() {
    return coordinator.close();
  }
}
