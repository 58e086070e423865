package io.gofka.broker.api.group;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.PartitionLookup;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.message.FetchOffsets.Fetched;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.OffsetFetchRequest;
import io.gofka.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.gofka.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopic;
import io.gofka.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.gofka.protocol.message.OffsetFetchResponse;
import io.gofka.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.gofka.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartition;
import io.gofka.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.gofka.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopic;
import io.gofka.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * OffsetFetch, key 9, versions 1 to 10. v2 null asks for all topics, an error for the whole group;
 * v5 leader epoch; v6 flexible; v7 require stable (KIP-447) ; v8 several groups; v9 member id and
 * epoch of the newer group protocol (KIP-848; classic groups don't look at them); v10 topic ids
 * instead of names.
 */
public final class OffsetFetchHandler implements ApiHandler<OffsetFetchRequest> {
  private static final short FIRST_WITH_GROUP_ERROR = 2;
  private static final short FIRST_WITH_SEVERAL_GROUPS = 8;
  private static final short FIRST_BY_ID = 10;

  private final BrokerContext broker;

  public OffsetFetchHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  /**
   * What the coordinator is asked about one group.
   *
   * @param answer complete but for the offsets
   * @param awaiting the partitions of the answer that the query asks for, in its order
   */
  private record Question(
      FetchOffsets.Query query,
      OffsetFetchResponseGroup answer,
      List<OffsetFetchResponsePartitions> awaiting) {}

  @Override
  public Future<Reply> handle(OffsetFetchRequest request, RequestContext context) {
    ClusterImage image = broker.image().get();
    boolean several = context.apiVersion() >= FIRST_WITH_SEVERAL_GROUPS;
    OffsetFetchResponse response = new OffsetFetchResponse();
    List<Question> questions = new ArrayList<>();
    for (OffsetFetchRequestGroup group : several ? request.groups() : List.of(onlyOne(request))) {
      OffsetFetchResponseGroup answer = new OffsetFetchResponseGroup().groupId(group.groupId());
      response.groups().add(answer);
      if (broker.may(context, Operation.DESCRIBE, ResourceType.GROUP, group.groupId())) {
        questions.add(question(group, request.requireStable(), answer, image, context));
      } else {
        answer.errorCode(ErrorCode.GROUP_AUTHORIZATION_FAILED.code());
      }
    }
    Future<List<FetchOffsets.Result>> asked =
        questions.isEmpty()
            ? Future.succeededFuture(List.of())
            : broker
                .bus()
                .request(
                    GroupAddresses.GROUP_FETCH_OFFSETS,
                    new FetchOffsets(questions.stream().map(Question::query).toList()));
    return asked.map(
        results -> {
          for (int i = 0; i < results.size(); i++) {
            fill(questions.get(i), results.get(i), image, context);
          }
          return Reply.of(
              several ? response : ofOnlyOne(request, response.groups().get(0), context));
        });
  }

  private Question question(
      OffsetFetchRequestGroup group,
      boolean requireStable,
      OffsetFetchResponseGroup answer,
      ClusterImage image,
      RequestContext context) {
    List<OffsetFetchResponsePartitions> awaiting = new ArrayList<>();
    if (group.topics() == null) {
      return new Question(
          new FetchOffsets.Query(group.groupId(), Optional.empty(), requireStable, asker(group)),
          answer,
          awaiting);
    }
    List<FetchOffsets.Partition> partitions = new ArrayList<>();
    List<OffsetFetchResponseTopics> refused = new ArrayList<>();
    for (OffsetFetchRequestTopics topic : group.topics()) {
      OffsetFetchResponseTopics topicAnswer =
          new OffsetFetchResponseTopics().name(topic.name()).topicId(topic.topicId());

      Optional<TopicImage> known = PartitionLookup.topic(image, topic.name(), topic.topicId());
      ErrorCode error = error(known, topic, context);
      (error == ErrorCode.NONE ? answer.topics() : refused).add(topicAnswer);
      for (int index : topic.partitionIndexes()) {
        OffsetFetchResponsePartitions partition =
            new OffsetFetchResponsePartitions()
                .partitionIndex(index)
                .committedOffset(-1)
                .metadata("")
                .errorCode(error.code());
        topicAnswer.partitions().add(partition);
        if (error == ErrorCode.NONE) {
          String name = known.map(TopicImage::name).orElse(topic.name());
          UUID id = known.map(TopicImage::id).orElse(Uuids.ZERO);
          partitions.add(new FetchOffsets.Partition(new TopicPartition(name, index), id));
          awaiting.add(partition);
        }
      }
    }
    answer.topics().addAll(refused); // Last, as in Kafka.
    return new Question(
        new FetchOffsets.Query(
            group.groupId(), Optional.of(partitions), requireStable, asker(group)),
        answer,
        awaiting);
  }

  /** Administrators send no id, or an empty one, and no epoch. */
  private static Optional<FetchOffsets.Asker> asker(OffsetFetchRequestGroup group) {
    String memberId = group.memberId() == null ? "" : group.memberId();
    return memberId.isEmpty() && group.memberEpoch() < 0
        ? Optional.empty()
        : Optional.of(new FetchOffsets.Asker(memberId, group.memberEpoch()));
  }

  /** A group may have offsets of topics that are gone; only an id has to lead to a topic. */
  private ErrorCode error(
      Optional<TopicImage> known, OffsetFetchRequestTopics topic, RequestContext context) {
    if (!PartitionLookup.may(
        broker,
        context,
        Operation.DESCRIBE,
        known,
        topic.name(),
        context.apiVersion() >= FIRST_BY_ID)) {
      return ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }
    return known.isPresent() || context.apiVersion() < FIRST_BY_ID
        ? ErrorCode.NONE
        : ErrorCode.UNKNOWN_TOPIC_ID;
  }

  private void fill(
      Question question, FetchOffsets.Result result, ClusterImage image, RequestContext context) {
    if (result.error() != ErrorCode.NONE) {
      question
          .answer()
          .errorCode(CoordinatorAbsence.inOffsetFetch(result.error()).code())
          .topics(List.of());
    } else if (question.query().partitions().isEmpty()) {
      question.answer().topics(allTopics(result.offsets(), image, context));
    } else {
      for (int i = 0; i < result.offsets().size(); i++) {
        fill(question.awaiting().get(i), result.offsets().get(i));
      }
    }
  }

  /**
   * All that the group has, of topics that the client may describe. A version with ids cannot tell
   * of topics that have none any more.
   */
  private List<OffsetFetchResponseTopics> allTopics(
      List<Fetched> offsets, ClusterImage image, RequestContext context) {
    Map<String, OffsetFetchResponseTopics> byName = new LinkedHashMap<>();
    for (Fetched offset : offsets) {
      byName
          .computeIfAbsent(
              offset.partition().topic(),
              name ->
                  new OffsetFetchResponseTopics()
                      .name(name)
                      .topicId(image.topic(name).map(TopicImage::id).orElse(Uuids.ZERO)))
          .partitions()
          .add(
              fill(
                  new OffsetFetchResponsePartitions()
                      .partitionIndex(offset.partition().partition()),
                  offset));
    }
    return byName.values().stream()
        .filter(topic -> context.apiVersion() < FIRST_BY_ID || !topic.topicId().equals(Uuids.ZERO))
        .filter(
            topic ->
                broker.mayQuietly(context, Operation.DESCRIBE, ResourceType.TOPIC, topic.name()))
        .toList();
  }

  private static OffsetFetchResponsePartitions fill(
      OffsetFetchResponsePartitions answer, Fetched offset) {
    return answer
        .committedOffset(offset.offset())
        .committedLeaderEpoch(offset.leaderEpoch())
        .metadata(offset.metadata())
        .errorCode(offset.error().code());
  }

  // ---- versions that ask for one group

  private static OffsetFetchRequestGroup onlyOne(OffsetFetchRequest request) {
    OffsetFetchRequestGroup group = new OffsetFetchRequestGroup().groupId(request.groupId());
    return request.topics() == null
        ? group.topics(null)
        : group.topics(
            request.topics().stream()
                .map(
                    topic ->
                        new OffsetFetchRequestTopics()
                            .name(topic.name())
                            .partitionIndexes(topic.partitionIndexes()))
                .toList());
  }

  private static OffsetFetchResponse ofOnlyOne(
      OffsetFetchRequest request, OffsetFetchResponseGroup group, RequestContext context) {
    ErrorCode error = ErrorCode.of(group.errorCode());
    if (error != ErrorCode.NONE && context.apiVersion() < FIRST_WITH_GROUP_ERROR) {
      return new OffsetFetchResponse().topics(everywhere(request, error));
    }
    OffsetFetchResponse response = new OffsetFetchResponse().errorCode(error.code());
    for (OffsetFetchResponseTopics topic : group.topics()) {
      OffsetFetchResponseTopic answer = new OffsetFetchResponseTopic().name(topic.name());
      response.topics().add(answer);
      for (OffsetFetchResponsePartitions partition : topic.partitions()) {
        answer
            .partitions()
            .add(
                new OffsetFetchResponsePartition()
                    .partitionIndex(partition.partitionIndex())
                    .committedOffset(partition.committedOffset())
                    .committedLeaderEpoch(partition.committedLeaderEpoch())
                    .metadata(partition.metadata())
                    .errorCode(partition.errorCode()));
      }
    }
    return response;
  }

  private static List<OffsetFetchResponseTopic> everywhere(
      OffsetFetchRequest request, ErrorCode error) {
    List<OffsetFetchResponseTopic> topics = new ArrayList<>();
    for (OffsetFetchRequestTopic topic : request.topics()) {
      OffsetFetchResponseTopic answer = new OffsetFetchResponseTopic().name(topic.name());
      topics.add(answer);
      for (int index : topic.partitionIndexes()) {
        answer
            .partitions()
            .add(
                new OffsetFetchResponsePartition()
                    .partitionIndex(index)
                    .committedOffset(-1)
                    .metadata("")
                    .errorCode(error.code()));
      }
    }
    return topics;
  }

  @Override
  public ApiMessage errorResponse(OffsetFetchRequest request, ApiException error) {
    ErrorCode told = CoordinatorAbsence.inOffsetFetch(error.errorCode());
    OffsetFetchResponse response = new OffsetFetchResponse();
    if (request.groups().isEmpty()) {
      // Version 1 knows no error of the group, and drops that one; all versions know these.
      response.errorCode(told.code());
      return request.topics() == null ? response : response.topics(everywhere(request, told));
    }
    for (OffsetFetchRequestGroup group : request.groups()) {
      response
          .groups()
          .add(new OffsetFetchResponseGroup().groupId(group.groupId()).errorCode(told.code()));
    }
    return response;
  }
}
