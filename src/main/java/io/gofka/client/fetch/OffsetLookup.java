package io.gofka.client.fetch;

import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Fault;
import io.gofka.client.connection.NodeConnections;
import io.gofka.client.value.Place;
import io.gofka.common.Clock;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Finds the offsets of positions. Each method asks again while it may help, for twice the time-out
 * of a request at most. Confined to the client's event loop.
 *
 * <p>All futures fail with an {@link io.gofka.common.ApiException} or a {@link
 * io.gofka.client.connection.ClientException}.
 */
public final class OffsetLookup {
  private final Cluster cluster;
  private final boolean readCommitted;
  private final Optional<NodeConnections> kept;
  private final Optional<Consumer<Fault>> onFault;

  /**
   * Connects for each question, because a consumer has few of them.
   *
   * @param readCommitted whether the end of a partition is its last stable offset: the first one
   *     that belongs to an open transaction, if there is one
   */
  public OffsetLookup(Cluster cluster, boolean readCommitted) {
    this(cluster, readCommitted, Optional.empty());
  }

  /** Uses connections that its owner closes. */
  public OffsetLookup(Cluster cluster, boolean readCommitted, Optional<NodeConnections> kept) {
    this(cluster, readCommitted, kept, Optional.empty());
  }

  private OffsetLookup(
      Cluster cluster,
      boolean readCommitted,
      Optional<NodeConnections> kept,
      Optional<Consumer<Fault>> onFault) {
    this.onFault = onFault;
    this.cluster = cluster;
    this.readCommitted = readCommitted;
    this.kept = kept;
  }

  /**
   * A lookup that fails at a {@link Fault} while the client watches for faults. Kept connections
   * must be {@link Cluster#adminConnections}.
   */
  public OffsetLookup failingAtFaults() {
    return cluster.faults().isOn()
        ? skipping(
            fault -> {
              throw fault.failure();
            })
        : this;
  }

  /**
   * A lookup whose answers lack the partitions with a {@link Fault}. It is for the first and the
   * last offsets, and for times.
   *
   * @param skipped gets the faults
   */
  public OffsetLookup skipping(Consumer<Fault> skipped) {
    return new OffsetLookup(cluster, readCommitted, kept, Optional.of(skipped));
  }

  /**
   * The offset of a place in each partition. An offset that is out of range is moved to the
   * nearest.
   */
  public Future<Map<TopicPartition, Long>> find(
      Collection<TopicPartition> partitions, Place place) {
    return switch (place) {
      case Place.Earliest _ -> earliest(partitions);
      case Place.Latest _ -> latest(partitions);
      case Place.At at -> at(partitions, at.time().toEpochMilli(), OffsetQuery::run);
      case Place.Ago ago ->
          at(partitions, Clock.SYSTEM.timestampMs() - ago.duration().toMillis(), OffsetQuery::run);
      case Place.AtOffset(long offset) -> nearest(partitions, offset);
    };
  }

  /**
   * The end of a range: the same, but not behind the last record that can be read. So a reader
   * reaches it even if a transaction stays open.
   */
  public Future<Map<TopicPartition, Long>> findEnd(
      Collection<TopicPartition> partitions, Place place) {
    return place instanceof Place.AtOffset at
        ? latest(partitions)
            .map(
                ends -> {
                  ends.replaceAll((partition, end) -> Math.min(end, at.offset()));
                  return ends;
                })
        : find(partitions, place);
  }

  /** The first offset that each partition still has. */
  public Future<Map<TopicPartition, Long>> earliest(Collection<TopicPartition> partitions) {
    return ask(partitions, OffsetQuery.EARLIEST, readCommitted);
  }

  /** The first offset on each leader's own disk; {@link #earliest} for brokers before Kafka 3.5. */
  public Future<Map<TopicPartition, Long>> earliestLocal(Collection<TopicPartition> partitions) {
    return ask(partitions, OffsetQuery.EARLIEST_LOCAL, readCommitted);
  }

  /** The offset after the last record that can be read in each partition. */
  public Future<Map<TopicPartition, Long>> latest(Collection<TopicPartition> partitions) {
    return ask(partitions, OffsetQuery.LATEST, readCommitted);
  }

  /** The offsets at a time, without the partitions whose leader can't read its records. */
  public Future<Map<TopicPartition, Long>> atWhereReadable(
      Collection<TopicPartition> partitions, long timestampMs) {
    return at(partitions, timestampMs, OffsetQuery::runWhereReadable);
  }

  /**
   * The end is asked for first. In the other order, a record that is written between the two
   * answers would be skipped, though it is later than the time.
   */
  private Future<Map<TopicPartition, Long>> at(
      Collection<TopicPartition> partitions,
      long timestampMs,
      Function<OffsetQuery, Future<Map<TopicPartition, Long>>> run) {
    return latest(partitions)
        .compose(
            ends ->
                ask(ends.keySet(), Math.max(0, timestampMs), readCommitted, run)
                    .map(found -> merge(ends, found)));
  }

  private static Map<TopicPartition, Long> merge(
      Map<TopicPartition, Long> ends, Map<TopicPartition, Long> found) {
    Map<TopicPartition, Long> merged = new HashMap<>(found);
    merged.replaceAll(
        (partition, offset) -> offset == OffsetQuery.NO_OFFSET ? ends.get(partition) : offset);
    return merged;
  }

  /** The range goes up to the high watermark: an offset in an open transaction exists. */
  private Future<Map<TopicPartition, Long>> nearest(
      Collection<TopicPartition> partitions, long offset) {
    return ask(partitions, OffsetQuery.EARLIEST, false)
        .compose(
            starts ->
                ask(partitions, OffsetQuery.LATEST, false)
                    .map(
                        ends -> {
                          Map<TopicPartition, Long> moved = new HashMap<>();
                          starts.forEach(
                              (partition, start) ->
                                  moved.put(
                                      partition,
                                      Math.max(start, Math.min(offset, ends.get(partition)))));
                          return moved;
                        }));
  }

  private Future<Map<TopicPartition, Long>> ask(
      Collection<TopicPartition> partitions, long timestamp, boolean committed) {
    return ask(partitions, timestamp, committed, OffsetQuery::run);
  }

  /** The timestamp of each partition's first record; those without a record are missing. */
  public Future<Map<TopicPartition, Long>> firstTimestampsMs(
      Collection<TopicPartition> partitions) {
    return ask(partitions, 0, false, query -> query.run().map(found -> query.timestampsMs()));
  }

  private Future<Map<TopicPartition, Long>> ask(
      Collection<TopicPartition> partitions,
      long timestamp,
      boolean committed,
      Function<OffsetQuery, Future<Map<TopicPartition, Long>>> run) {
    NodeConnections connections =
        kept.orElseGet(onFault.isPresent() ? cluster::adminConnections : cluster::connections);
    Future<Map<TopicPartition, Long>> answer =
        run.apply(new OffsetQuery(cluster, connections, partitions, timestamp, committed, onFault));
    return kept.isPresent() ? answer : answer.eventually(connections::close);
  }
}
