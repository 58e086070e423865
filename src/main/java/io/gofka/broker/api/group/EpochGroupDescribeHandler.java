package io.gofka.broker.api.group;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.AuthorizedOperations;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.epoch.DescribedEpochGroup;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * What ConsumerGroupDescribe, ShareGroupDescribe and StreamsGroupDescribe have in common. The
 * response has one entry for each group: first those that the client may not describe, then the
 * others.
 *
 * @param <Q> request
 * @param <D> a group as the coordinator describes it
 * @param <E> its entry in the response
 */
public abstract class EpochGroupDescribeHandler<
        Q extends ApiMessage, D extends DescribedEpochGroup, E>
    implements ApiHandler<Q> {
  protected final BrokerContext broker;
  private final GroupType type;

  protected EpochGroupDescribeHandler(BrokerContext broker, GroupType type) {
    this.broker = broker;
    this.type = type;
  }

  protected abstract List<String> groupIds(Q request);

  protected abstract Future<List<D>> askCoordinator(List<String> groupIds);

  /**
   * The entry of a group that was found.
   *
   * @throws ApiException to refuse this group
   */
  protected abstract E entry(Q request, D group, RequestContext client);

  protected abstract E refused(String groupId, ErrorCode error, String message);

  protected abstract ApiMessage response(List<E> entries);

  @Override
  public final boolean releasesEarly() {
    return true;
  }

  @Override
  public final Future<Reply> handle(Q request, RequestContext context) {
    GroupApis.require(type, broker);
    List<E> entries = new ArrayList<>();
    List<String> allowed = new ArrayList<>();
    for (String groupId : groupIds(request)) {
      if (broker.may(context, Operation.DESCRIBE, ResourceType.GROUP, groupId)) {
        allowed.add(groupId);
      } else {
        entries.add(refused(groupId, ErrorCode.GROUP_AUTHORIZATION_FAILED, null));
      }
    }
    Future<List<D>> described =
        allowed.isEmpty() ? Future.succeededFuture(List.of()) : askCoordinator(allowed);
    return described.map(
        groups -> {
          groups.forEach(group -> entries.add(entryOrRefusal(request, group, context)));
          return Reply.of(response(entries));
        });
  }

  private E entryOrRefusal(Q request, D group, RequestContext client) {
    if (group.error() != ErrorCode.NONE) {
      return refused(group.groupId(), group.error(), group.errorMessage());
    }
    try {
      return entry(request, group, client);
    } catch (ApiException why) {
      return refused(group.groupId(), why.errorCode(), why.getMessage());
    }
  }

  @Override
  public final ApiMessage errorResponse(Q request, ApiException error) {
    return response(
        groupIds(request).stream()
            .map(groupId -> refused(groupId, error.errorCode(), error.getMessage()))
            .toList());
  }

  /**
   * Does nothing if the client may describe all these topics of a group.
   *
   * @throws ApiException TOPIC_AUTHORIZATION_FAILED, without the topic's name
   */
  protected final void requireDescribe(Stream<String> topics, RequestContext client) {
    if (!topics
        .distinct()
        .allMatch(topic -> broker.may(client, Operation.DESCRIBE, ResourceType.TOPIC, topic))) {
      String verb = type == GroupType.STREAMS ? "uses" : "reads";
      throw new ApiException(
          ErrorCode.TOPIC_AUTHORIZATION_FAILED,
          "the group " + verb + " topics that this client may not describe");
    }
  }

  protected final int authorizedOperations(boolean asked, D group, RequestContext client) {
    return asked
        ? AuthorizedOperations.of(broker, client, ResourceType.GROUP, group.groupId())
        : AuthorizedOperations.NOT_ASKED;
  }

  /** One entry for each topic of these partitions, without topics that have been deleted. */
  protected final <T> List<T> byTopic(
      Set<PartitionId> partitions, BiFunction<TopicImage, List<Integer>, T> entry) {
    ClusterImage image = broker.image().get();
    return PartitionId.byTopic(
        partitions.stream().filter(one -> image.topic(one.topicId()).isPresent()).toList(),
        (topicId, indexes) -> entry.apply(image.topic(topicId).orElseThrow(), indexes));
  }
}
