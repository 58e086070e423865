package io.gofka.coordinator.group.share;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.log.message.FindEndOffsets;
import io.gofka.log.message.FindEndOffsets.EndOffset;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.BrokerBus;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds the end offsets of partitions at their leaders, for the lag of groups. */
public final class EndOffsetsShell {
  private final Bus bus;
  private final BrokerBus brokers;
  private final LogShards shards;
  private final Supplier<ClusterImage> image;

  public EndOffsetsShell(Bus bus, int brokerId, LogShards shards, Supplier<ClusterImage> image) {
    this.bus = bus;
    this.brokers = new BrokerBus(bus, brokerId);
    this.shards = shards;
    this.image = image;
  }

  /** See {@link GroupAddresses#END_OFFSETS}. */
  public Future<List<EndOffset>> find(FindEndOffsets asked) {
    return split(asked.partitions(), this::leader, this::askBroker);
  }

  /** See {@link GroupAddresses#END_OFFSETS_HERE}. */
  public Future<List<EndOffset>> findHere(FindEndOffsets asked) {
    return split(asked.partitions(), partition -> shards.of(named(partition)), this::askShard);
  }

  private int leader(PartitionId partition) {
    return image
        .get()
        .topic(partition.topicId())
        .filter(topic -> partition.partition() < topic.partitions().size())
        .map(topic -> topic.partitions().get(partition.partition()).leader())
        .orElse(PartitionImage.NO_LEADER);
  }

  /** A topic that isn't known here gets no name; the shard refuses it. */
  private TopicIdPartition named(PartitionId partition) {
    String name = image.get().topic(partition.topicId()).map(TopicImage::name).orElse("");
    return new TopicIdPartition(partition.topicId(), name, partition.partition());
  }

  private Future<List<EndOffset>> askBroker(int leader, List<PartitionId> partitions) {
    if (leader == PartitionImage.NO_LEADER) {
      return Future.failedFuture(new ApiException(ErrorCode.LEADER_NOT_AVAILABLE, "no leader"));
    }
    return brokers.request(
        leader, GroupAddresses.END_OFFSETS_HERE, new FindEndOffsets(partitions), this::findHere);
  }

  private Future<List<EndOffset>> askShard(int shard, List<PartitionId> partitions) {
    List<FindOffsets.Query> queries =
        partitions.stream()
            .map(partition -> new FindOffsets.Query(named(partition), -1, FindOffsets.LATEST))
            .toList();
    return bus.request(
            LogAddresses.LOG_FIND_OFFSETS.at(shard),
            new FindOffsets(queries, IsolationLevel.READ_UNCOMMITTED))
        .map(
            all ->
                all.stream()
                    .map(one -> new EndOffset(one.error(), one.offset(), one.leaderEpoch()))
                    .toList());
  }

  /** Asks about each partition where it belongs, and puts the answers in the order of all. */
  private static Future<List<EndOffset>> split(
      List<PartitionId> all,
      Function<PartitionId, Integer> placeOf,
      BiFunction<Integer, List<PartitionId>, Future<List<EndOffset>>> ask) {
    Map<PartitionId, EndOffset> found = new HashMap<>();
    List<Future<?>> asked = new ArrayList<>();
    all.stream()
        .collect(Collectors.groupingBy(placeOf))
        .forEach(
            (place, there) -> {
              for (int from = 0; from < there.size(); from += FindEndOffsets.MAX_PARTITIONS) {
                List<PartitionId> some =
                    there.subList(
                        from, Math.min(there.size(), from + FindEndOffsets.MAX_PARTITIONS));
                asked.add(
                    ask.apply(place, some)
                        .otherwise(cause -> Collections.nCopies(some.size(), failed(cause)))
                        .onSuccess(ends -> put(found, some, ends)));
              }
            });
    return Future.all(asked).map(done -> all.stream().map(found::get).toList());
  }

  private static void put(
      Map<PartitionId, EndOffset> found, List<PartitionId> partitions, List<EndOffset> ends) {
    for (int i = 0; i < partitions.size(); i++) {
      found.put(partitions.get(i), ends.get(i));
    }
  }

  private static EndOffset failed(Throwable cause) {
    return EndOffset.failed(
        cause instanceof ApiException refused
            ? refused.errorCode()
            : ErrorCode.LEADER_NOT_AVAILABLE);
  }
}
