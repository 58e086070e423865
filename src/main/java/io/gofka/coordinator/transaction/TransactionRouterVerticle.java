package io.gofka.coordinator.transaction;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.runtime.CoordinatorPartitions;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.BrokerBus;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Connects this broker's partitions with the transaction coordinators: takes their questions to the
 * coordinator of a transactional id, on whichever broker it is, and hands markers to the log shards
 * and to the group coordinator. Runs on a control loop, and tries nothing twice.
 */
public final class TransactionRouterVerticle extends BusVerticle {
  private final BrokerBus brokers;
  private final LogShards shards;

  public TransactionRouterVerticle(Bus bus, int brokerId, LogShards shards) {
    super(bus);
    this.brokers = new BrokerBus(bus, brokerId);
    this.shards = shards;
  }

  @Override
  public Future<?> start() {
    return Future.all(
        handlers.serve(LogAddresses.TRANSACTION_PARTITIONS_ANYWHERE, this::askCoordinator),
        handlers.serve(TransactionAddresses.TRANSACTION_WRITE_MARKERS, this::write));
  }

  private Future<List<ErrorCode>> askCoordinator(PartitionsInTransaction asked) {
    return bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .compose(image -> askCoordinator(asked, image))
        .otherwise(cause -> asked.forAll(errorOf(cause)));
  }

  private Future<List<ErrorCode>> askCoordinator(
      PartitionsInTransaction asked, ClusterImage image) {
    OptionalInt coordinator =
        CoordinatorPartitions.leader(image, TopicImage.TRANSACTION_STATE, asked.transactionalId());
    if (coordinator.isEmpty()) {
      return Future.succeededFuture(asked.forAll(ErrorCode.COORDINATOR_NOT_AVAILABLE));
    }
    return brokers.request(
        coordinator.getAsInt(), TransactionAddresses.TRANSACTION_PARTITIONS, asked);
  }

  private Future<List<Written>> write(WriteTransactionMarkers request) {
    List<PartitionMarker> markers = request.markers();
    Written[] results = new Written[markers.size()];
    List<Future<?>> writes = new ArrayList<>();
    Map<Integer, List<Integer>> byShard = new TreeMap<>();
    for (int i = 0; i < markers.size(); i++) {
      int at = i;
      PartitionMarker marker = markers.get(at);
      if (marker.partition().topic().equals(TopicImage.CONSUMER_OFFSETS)) {
        writes.add(
            bus.request(GroupAddresses.GROUP_END_TRANSACTION, marker)
                .otherwise(cause -> failed(marker, cause))
                .map(written -> results[at] = written));
      } else {
        byShard.computeIfAbsent(shards.of(marker.partition()), shard -> new ArrayList<>()).add(at);
      }
    }
    byShard.forEach(
        (shard, positions) ->
            writes.add(
                write(shard, positions.stream().map(markers::get).toList())
                    .andThen(
                        written -> {
                          for (int i = 0; i < positions.size(); i++) {
                            results[positions.get(i)] = written.result().get(i);
                          }
                        })));
    return Future.all(writes).map(done -> List.of(results));
  }

  /** Doesn't fail. */
  private Future<List<Written>> write(int shard, List<PartitionMarker> markers) {
    return bus.request(
            LogAddresses.LOG_WRITE_MARKERS.at(shard), new WriteTransactionMarkers(markers))
        .otherwise(cause -> markers.stream().map(marker -> failed(marker, cause)).toList());
  }

  private static Written failed(PartitionMarker marker, Throwable cause) {
    return new Written(marker.partition(), errorOf(cause), -1);
  }

  private static ErrorCode errorOf(Throwable cause) {
    return cause instanceof ApiException refused
        ? refused.errorCode()
        : ErrorCode.UNKNOWN_SERVER_ERROR;
  }
}
