package io.gofka.coordinator.group.share;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.log.message.FindEndOffsets;
import io.gofka.log.message.FindEndOffsets.End;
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
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Finds the end offsets of partitions at their leaders, for the lag of groups and the expiry of
 * their offsets.
 */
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
    return split(
        asked.partitions(),
        new Topics(image.get())::leader,
        (leader, partitions) -> askBroker(leader, new FindEndOffsets(partitions, asked.end())));
  }

  /** See {@link GroupAddresses#END_OFFSETS_HERE}. */
  public Future<List<EndOffset>> findHere(FindEndOffsets asked) {
    Topics topics = new Topics(image.get());
    return split(
        asked.partitions(),
        partition -> shards.of(topics.name(partition), partition.partition()),
        (shard, partitions) -> askShard(shard, partitions, asked.end(), topics));
  }

  /** Looks a topic up once for partitions that follow each other. */
  private static final class Topics {
    private final ClusterImage image;
    private Optional<TopicImage> latest = Optional.empty();

    Topics(ClusterImage image) {
      this.image = image;
    }

    private Optional<TopicImage> of(PartitionId partition) {
      if (latest.isEmpty() || !latest.get().id().equals(partition.topicId())) {
        latest = image.topic(partition.topicId());
      }
      return latest;
    }

    int leader(PartitionId partition) {
      Optional<TopicImage> topic = of(partition);
      return topic.isPresent() && partition.partition() < topic.get().partitions().size()
          ? topic.get().partitions().get(partition.partition()).leader()
          : PartitionImage.NO_LEADER;
    }

    /** A topic that isn't known here gets no name; the shard refuses it. */
    String name(PartitionId partition) {
      Optional<TopicImage> topic = of(partition);
      return topic.isPresent() ? topic.get().name() : "";
    }
  }

  private Future<List<EndOffset>> askBroker(int leader, FindEndOffsets asked) {
    if (leader == PartitionImage.NO_LEADER) {
      return Future.failedFuture(new ApiException(ErrorCode.LEADER_NOT_AVAILABLE, "no leader"));
    }
    return brokers.request(leader, GroupAddresses.END_OFFSETS_HERE, asked, this::findHere);
  }

  private Future<List<EndOffset>> askShard(
      int shard, List<PartitionId> partitions, End end, Topics topics) {
    long wanted = end == End.LOG_START ? FindOffsets.EARLIEST : FindOffsets.LATEST;
    List<FindOffsets.Query> queries = new ArrayList<>(partitions.size());
    for (PartitionId id : partitions) {
      var named = new TopicIdPartition(id.topicId(), topics.name(id), id.partition());
      queries.add(new FindOffsets.Query(named, -1, wanted));
    }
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
      ToIntFunction<PartitionId> placeOf,
      BiFunction<Integer, List<PartitionId>, Future<List<EndOffset>>> ask) {
    Map<Integer, Part> open = new HashMap<>();
    List<Part> parts = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      int place = placeOf.applyAsInt(all.get(i));
      Part part = open.get(place);
      if (part == null || part.partitions.size() == FindEndOffsets.MAX_PARTITIONS) {
        part = new Part(place, new ArrayList<>(), new BitSet());
        open.put(place, part);
        parts.add(part);
      }
      part.partitions.add(all.get(i));
      part.indexes.set(i);
    }
    EndOffset[] found = new EndOffset[all.size()];
    List<Future<?>> asked = new ArrayList<>();
    for (Part part : parts) {
      asked.add(
          ask.apply(part.place, part.partitions)
              .otherwise(cause -> Collections.nCopies(part.partitions.size(), failed(cause)))
              .onSuccess(ends -> part.put(ends, found)));
    }
    return Future.all(asked).map(done -> Arrays.asList(found));
  }

  /**
   * One question to a broker or shard.
   *
   * @param indexes of the partitions in the whole request
   */
  private record Part(int place, List<PartitionId> partitions, BitSet indexes) {
    void put(List<EndOffset> ends, EndOffset[] found) {
      int index = -1;
      for (int i = 0; i < partitions.size(); i++) {
        index = indexes.nextSetBit(index + 1);
        found[index] = ends.get(i);
      }
    }
  }

  private static EndOffset failed(Throwable cause) {
    return EndOffset.failed(
        cause instanceof ApiException refused
            ? refused.errorCode()
            : ErrorCode.LEADER_NOT_AVAILABLE);
  }
}
