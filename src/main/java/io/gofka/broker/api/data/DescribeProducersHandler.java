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
import io.gofka.log.message.DescribeProducers;
import io.gofka.log.message.DescribeProducers.ActiveProducer;
import io.gofka.log.message.DescribeProducers.Described;
import io.gofka.log.message.LogAddresses;
import io.gofka.metadata.decision.TopicNames;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.GofkaField.Flag;
import io.gofka.protocol.message.DescribeProducersRequest;
import io.gofka.protocol.message.DescribeProducersRequest.TopicRequest;
import io.gofka.protocol.message.DescribeProducersResponse;
import io.gofka.protocol.message.DescribeProducersResponse.PartitionResponse;
import io.gofka.protocol.message.DescribeProducersResponse.ProducerState;
import io.gofka.protocol.message.DescribeProducersResponse.TopicResponse;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * DescribeProducers, key 61, version 0: the producers that this broker's copies of partitions know,
 * by which a transaction that nobody ends can be found (KIP-664). Followers answer as leaders do.
 */
public final class DescribeProducersHandler implements ApiHandler<DescribeProducersRequest> {
  private final BrokerContext broker;

  public DescribeProducersHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(DescribeProducersRequest request, RequestContext context) {
    ClusterImage image = broker.image().get();
    DescribeProducersResponse response = new DescribeProducersResponse();
    List<TopicIdPartition> questions = new ArrayList<>();
    List<PartitionResponse> awaiting = new ArrayList<>();
    boolean isAsked = Flag.ASKS_IF_MIRRORED.isIn(request.unknownTaggedFields());
    for (TopicRequest topic : request.topics()) {
      boolean allowed = broker.may(context, Operation.READ, ResourceType.TOPIC, topic.name());
      TopicResponse answer = new TopicResponse().name(topic.name());
      response.topics().add(answer);
      if (allowed && isAsked && image.mirrored(topic.name()).isPresent()) {
        answer.unknownTaggedFields(Flag.IS_MIRRORED.fields());
      }
      for (int index : topic.partitionIndexes()) {
        PartitionResponse partAnswer = new PartitionResponse().partitionIndex(index);
        answer.partitions().add(partAnswer);
        Optional<TopicIdPartition> partition =
            PartitionLookup.partition(image, topic.name(), index);
        Optional<String> mistake = TopicNames.mistake(topic.name());
        if (mistake.isPresent()) {
          partAnswer
              .errorCode(ErrorCode.INVALID_TOPIC_EXCEPTION.code())
              .errorMessage(mistake.get());
        } else if (!allowed) {
          partAnswer
              .errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
              .errorMessage("Topic authorization failed.");
        } else if (partition.isEmpty()) {
          partAnswer
              .errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code())
              .errorMessage("there is no partition " + topic.name() + "-" + index);
        } else {
          questions.add(partition.get());
          awaiting.add(partAnswer);
        }
      }
    }
    return new ShardRequests<TopicIdPartition, DescribeProducers, Described>(
            broker,
            LogAddresses.LOG_DESCRIBE_PRODUCERS,
            partition -> partition,
            DescribeProducers::new,
            (partition, error) -> new Described(partition, error.errorCode(), List.of()))
        .ask(questions)
        .map(
            results -> {
              for (int i = 0; i < results.size(); i++) {
                fill(awaiting.get(i), results.get(i));
              }
              return Reply.of(response);
            });
  }

  private static void fill(PartitionResponse answer, Described described) {
    answer.errorCode(described.error().code());
    for (ActiveProducer producer : described.producers()) {
      answer
          .activeProducers()
          .add(
              new ProducerState()
                  .producerId(producer.producerId())
                  .producerEpoch(producer.epoch())
                  .lastSequence(producer.lastSequence())
                  .lastTimestamp(producer.lastTimestampMs())
                  .coordinatorEpoch(producer.coordinatorEpoch())
                  .currentTxnStartOffset(producer.transactionFirstOffset()));
    }
  }

  @Override
  public ApiMessage errorResponse(DescribeProducersRequest request, ApiException error) {
    DescribeProducersResponse response = new DescribeProducersResponse();
    for (TopicRequest topic : request.topics()) {
      TopicResponse answer = new TopicResponse().name(topic.name());
      for (int index : topic.partitionIndexes()) {
        answer
            .partitions()
            .add(
                new PartitionResponse()
                    .partitionIndex(index)
                    .errorCode(error.errorCode().code())
                    .errorMessage(error.getMessage()));
      }
      response.topics().add(answer);
    }
    return response;
  }
}
