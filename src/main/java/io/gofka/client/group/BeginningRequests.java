package io.gofka.client.group;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Remedy;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.client.group.GroupOffsets.Committed;
import io.gofka.client.group.MemberEffect.Identity;
import io.gofka.client.value.Place;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.protocol.message.ConsumerGroupDescribeRequest;
import io.gofka.protocol.message.ConsumerGroupDescribeResponse;
import io.gofka.protocol.message.DescribeGroupsRequest;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Asks a real cluster what {@link GroupBeginning} wants to know. */
record BeginningRequests(
    Cluster cluster,
    CoordinatorLink coordinator,
    Membership membership,
    SubscribedTopics subscribed,
    GroupOffsets groupOffsets,
    Lookup lookup)
    implements BeginningAccess {
  /** Finds offsets, as {@link OffsetLookup#find} does. */
  @FunctionalInterface
  interface Lookup {
    Future<Map<TopicPartition, Long>> find(Collection<TopicPartition> partitions, Place place);
  }

  @Override
  public Future<Map<String, TopicLayout>> topics() {
    return subscribed.layouts();
  }

  @Override
  public Future<Map<TopicPartition, Committed>> offsets(Collection<TopicPartition> partitions) {
    return groupOffsets.fetchAny(partitions);
  }

  @Override
  public Future<Boolean> hasOffsets() {
    return groupOffsets.exist();
  }

  @Override
  public Future<Void> commit(
      Identity member, Map<TopicPartition, StartingPoint> points, String metadata) {
    return groupOffsets
        .commit(member, points, metadata)
        .map(
            errors -> {
              for (ErrorCode error : errors.values()) {
                if (error != ErrorCode.NONE) {
                  throw new ApiException(error, "the first offsets can't be committed: " + error);
                }
              }
              return null;
            });
  }

  @Override
  public Future<Map<TopicPartition, StartingPoint>> find(
      Collection<TopicPartition> partitions, Place place) {
    return lookup
        .find(partitions, place)
        .map(
            found -> {
              Map<TopicPartition, StartingPoint> points = new HashMap<>();
              found.forEach((each, offset) -> points.put(each, point(each, offset, place)));
              return points;
            });
  }

  /** The end of a log is the one in the epoch of the leader that has just told it. */
  private StartingPoint point(TopicPartition partition, long offset, Place place) {
    int leaderEpoch =
        cluster
            .partition(partition)
            .filter(known -> place instanceof Place.Latest && offset > 0)
            .map(PartitionLayout::leaderEpoch)
            .orElse(StartingPoint.NO_EPOCH);
    Future<TopicLayout> topic = cluster.topic(partition.topic());
    return new StartingPoint(
        offset, leaderEpoch, topic.succeeded() ? topic.result().id() : Uuids.ZERO);
  }

  @Override
  public Future<Map<TopicPartition, Long>> firstTimestampsMs(
      Collection<TopicPartition> partitions) {
    return new OffsetLookup(cluster, false).firstTimestampsMs(partitions);
  }

  /** Each protocol has its own request, which describes groups of the other as missing. */
  @Override
  public Future<Members> members() {
    return ofClassicGroup()
        .compose(
            found -> found == Members.NEVER ? ofConsumerGroup() : Future.succeededFuture(found));
  }

  private Future<Members> ofClassicGroup() {
    return coordinator
        .send(Call.of(new DescribeGroupsRequest().groups(List.of(membership.group()))))
        .map(
            response ->
                response.groups().stream()
                    .filter(group -> isFound(group.errorCode()) && !group.protocolType().isEmpty())
                    .map(group -> of(group.members().stream().map(each -> each.groupInstanceId())))
                    .findFirst()
                    .orElse(Members.NEVER));
  }

  private Future<Members> ofConsumerGroup() {
    return coordinator
        .send(Call.of(new ConsumerGroupDescribeRequest().groupIds(List.of(membership.group()))))
        .map(
            response ->
                response.groups().stream()
                    .filter(group -> isFound(group.errorCode()))
                    .map(this::of)
                    .findFirst()
                    .orElse(Members.NEVER))
        .recover(
            cause ->
                cause instanceof ClientException failure
                        && failure.kind() == ClientException.Kind.UNSUPPORTED
                    ? Future.succeededFuture(Members.NEVER)
                    : Future.failedFuture(cause));
  }

  private boolean isFound(short errorCode) {
    ErrorCode error = ErrorCode.of(errorCode);
    if (error != ErrorCode.NONE && Remedy.isTemporary(error)) {
      coordinator.forget();
      throw new ApiException(error, "the group can't be described now: " + error);
    }
    return error == ErrorCode.NONE;
  }

  private Members of(ConsumerGroupDescribeResponse.DescribedGroup group) {
    Members found = of(group.members().stream().map(each -> each.instanceId()));
    boolean hasPartitions =
        group.members().stream()
            .flatMap(each -> each.assignment().topicPartitions().stream())
            .anyMatch(topic -> !topic.partitions().isEmpty());
    return found == Members.PRESENT && !hasPartitions ? Members.WAITING : found;
  }

  /**
   * @param instanceIds null for a member without one
   */
  private Members of(Stream<String> instanceIds) {
    return instanceIds.allMatch(
            id -> membership.instanceId().filter(own -> own.equals(id)).isPresent())
        ? Members.GONE
        : Members.PRESENT;
  }
}
