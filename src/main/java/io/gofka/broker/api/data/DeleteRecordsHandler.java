package io.gofka.broker.api.data;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.PartitionLookup;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.ShardRequests;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.log.message.DeleteRecordsBefore.Deleted;
import io.gofka.log.message.DeleteRecordsBefore.Deletion;
import io.gofka.log.message.LogAddresses;
import io.gofka.metadata.decision.TopicProtection;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.TopicWriters;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.DeleteRecordsRequest;
import io.gofka.protocol.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.gofka.protocol.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.gofka.protocol.message.DeleteRecordsResponse;
import io.gofka.protocol.message.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import io.gofka.protocol.message.DeleteRecordsResponse.DeleteRecordsTopicResult;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * DeleteRecords, key 21, versions 0 to 2: move the log start offset forward (KIP-107). Internal
 * topics are refused, as Kafka does. So are mirrored topics until they are promoted: their log
 * start follows the source's. Protected topics are refused too.
 */
public final class DeleteRecordsHandler implements ApiHandler<DeleteRecordsRequest> {
  private static final long NO_WATERMARK = -1;

  private final BrokerContext broker;

  public DeleteRecordsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(DeleteRecordsRequest request, RequestContext context) {
    int timeoutMs = ShardRequests.boundedMs(request.timeoutMs());
    ClusterImage image = broker.image().get();
    DeleteRecordsResponse response = new DeleteRecordsResponse();
    List<Deletion> deletions = new ArrayList<>();
    List<DeleteRecordsPartitionResult> awaiting = new ArrayList<>();
    TopicProtection protection = TopicProtection.in(image);
    for (DeleteRecordsTopic topic : withoutRepetitions(request)) {
      boolean isProtected =
          image.topic(topic.name()).isPresent() && protection.covers(topic.name());
      boolean allowed = broker.may(context, Operation.DELETE, ResourceType.TOPIC, topic.name());
      boolean internal = image.topic(topic.name()).map(TopicImage::internal).orElse(false);
      DeleteRecordsTopicResult answer = new DeleteRecordsTopicResult().name(topic.name());
      response.topics().add(answer);
      for (DeleteRecordsPartition asked : topic.partitions()) {
        DeleteRecordsPartitionResult partAnswer =
            new DeleteRecordsPartitionResult()
                .partitionIndex(asked.partitionIndex())
                .lowWatermark(NO_WATERMARK);
        answer.partitions().add(partAnswer);
        Optional<TopicIdPartition> partition =
            PartitionLookup.partition(image, topic.name(), asked.partitionIndex());
        if (!allowed) {
          partAnswer.errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
        } else if (partition.isEmpty()) {
          partAnswer.errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
        } else if (internal) {
          partAnswer.errorCode(ErrorCode.INVALID_TOPIC_EXCEPTION.code());
        } else if (isProtected || !TopicWriters.of(image, partition.get().topicId()).areClients()) {
          partAnswer.errorCode(ErrorCode.POLICY_VIOLATION.code());
        } else {
          deletions.add(new Deletion(partition.get(), asked.offset()));
          awaiting.add(partAnswer);
        }
      }
    }
    return new ShardRequests<Deletion, DeleteRecordsBefore, Deleted>(
            broker,
            LogAddresses.LOG_DELETE_RECORDS,
            Deletion::partition,
            some -> new DeleteRecordsBefore(some, timeoutMs),
            (deletion, error) -> new Deleted(deletion.partition(), error.errorCode(), NO_WATERMARK))
        .ask(deletions)
        .map(
            results -> {
              for (int i = 0; i < results.size(); i++) {
                awaiting
                    .get(i)
                    .errorCode(results.get(i).error().code())
                    .lowWatermark(results.get(i).lowWatermark());
              }
              return Reply.of(response);
            });
  }

  /** As in Kafka, only the last entry for a partition counts. */
  private static List<DeleteRecordsTopic> withoutRepetitions(DeleteRecordsRequest request) {
    Map<String, Map<Integer, DeleteRecordsPartition>> last = new LinkedHashMap<>();
    for (DeleteRecordsTopic topic : request.topics()) {
      for (DeleteRecordsPartition asked : topic.partitions()) {
        last.computeIfAbsent(topic.name(), name -> new LinkedHashMap<>())
            .put(asked.partitionIndex(), asked);
      }
    }
    return last.entrySet().stream()
        .map(
            topic ->
                new DeleteRecordsTopic()
                    .name(topic.getKey())
                    .partitions(List.copyOf(topic.getValue().values())))
        .toList();
  }

  @Override
  public ApiMessage errorResponse(DeleteRecordsRequest request, ApiException error) {
    DeleteRecordsResponse response = new DeleteRecordsResponse();
    for (DeleteRecordsTopic topic : request.topics()) {
      DeleteRecordsTopicResult answer = new DeleteRecordsTopicResult().name(topic.name());
      for (DeleteRecordsPartition asked : topic.partitions()) {
        answer
            .partitions()
            .add(
                new DeleteRecordsPartitionResult()
                    .partitionIndex(asked.partitionIndex())
                    .lowWatermark(NO_WATERMARK)
                    .errorCode(error.errorCode().code()));
      }
      response.topics().add(answer);
    }
    return response;
  }
}
