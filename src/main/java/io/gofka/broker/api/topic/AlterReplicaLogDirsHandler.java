package io.gofka.broker.api.topic;

import static io.gofka.platform.config.BrokerLogKeys.CORDONED_LOG_DIRS;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.ShardRequests;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogDirs;
import io.gofka.log.message.MoveLogs;
import io.gofka.log.message.MoveLogs.Move;
import io.gofka.log.message.MoveLogs.Moved;
import io.gofka.platform.config.CordonedDirs;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.AlterReplicaLogDirsRequest;
import io.gofka.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.gofka.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import io.gofka.protocol.message.AlterReplicaLogDirsResponse;
import io.gofka.protocol.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirPartitionResult;
import io.gofka.protocol.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirTopicResult;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * AlterReplicaLogDirs, key 34, versions 1 and 2: move partitions to other log directories of this
 * broker while they are used (KIP-113). Answered when the move has begun; DescribeLogDirs tells of
 * the copy. v2 flexible.
 *
 * <p>A partition that stands below several directories goes to the last one. For one that doesn't
 * exist the directory is remembered, as in Kafka, and the answer is UNKNOWN_TOPIC_OR_PARTITION.
 */
public final class AlterReplicaLogDirsHandler implements ApiHandler<AlterReplicaLogDirsRequest> {
  /** The shard of a partition follows from its name alone. */
  private static final UUID ANY_TOPIC_ID = new UUID(0, 0);

  private final BrokerContext broker;
  private final LogDirs directories;

  public AlterReplicaLogDirsHandler(BrokerContext broker, LogDirs directories) {
    this.directories = directories;
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(AlterReplicaLogDirsRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    CordonedDirs cordoned = broker.config().get().get(CORDONED_LOG_DIRS);
    Map<Boolean, List<Move>> byCordon =
        moves(request).values().stream()
            .collect(
                Collectors.partitioningBy(
                    move ->
                        directories.usable().contains(move.directory())
                            && cordoned.contains(move.directory())));
    return new ShardRequests<Move, MoveLogs, Moved>(
            broker,
            LogAddresses.LOG_MOVE,
            move ->
                new TopicIdPartition(
                    ANY_TOPIC_ID, move.partition().topic(), move.partition().partition()),
            MoveLogs::new,
            (move, error) -> new Moved(move.partition(), error.errorCode()))
        .ask(byCordon.get(false))
        .map(
            moved -> {
              AlterReplicaLogDirsResponse response = new AlterReplicaLogDirsResponse();
              Map<String, AlterReplicaLogDirTopicResult> topics = new LinkedHashMap<>();
              moved.forEach(each -> add(response, topics, each.partition(), each.error()));
              for (Move refused : byCordon.get(true)) {
                add(response, topics, refused.partition(), ErrorCode.INVALID_REPLICA_ASSIGNMENT);
              }
              return Reply.of(response);
            });
  }

  private static Map<TopicPartition, Move> moves(AlterReplicaLogDirsRequest request) {
    Map<TopicPartition, Move> moves = new LinkedHashMap<>();
    for (AlterReplicaLogDir directory : request.dirs()) {
      for (AlterReplicaLogDirTopic topic : directory.topics()) {
        for (int index : topic.partitions()) {
          TopicPartition partition = new TopicPartition(topic.name(), index);
          moves.put(partition, new Move(partition, directory.path()));
        }
      }
    }
    return moves;
  }

  private static void add(
      AlterReplicaLogDirsResponse response,
      Map<String, AlterReplicaLogDirTopicResult> topics,
      TopicPartition partition,
      ErrorCode error) {
    topics
        .computeIfAbsent(
            partition.topic(),
            name -> {
              var topic = new AlterReplicaLogDirTopicResult().topicName(name);
              response.results().add(topic);
              return topic;
            })
        .partitions()
        .add(
            new AlterReplicaLogDirPartitionResult()
                .partitionIndex(partition.partition())
                .errorCode(error.code()));
  }

  @Override
  public ApiMessage errorResponse(AlterReplicaLogDirsRequest request, ApiException error) {
    AlterReplicaLogDirsResponse response = new AlterReplicaLogDirsResponse();
    Map<String, AlterReplicaLogDirTopicResult> topics = new LinkedHashMap<>();
    for (AlterReplicaLogDir directory : request.dirs()) {
      for (AlterReplicaLogDirTopic topic : directory.topics()) {
        for (int index : topic.partitions()) {
          add(response, topics, new TopicPartition(topic.name(), index), error.errorCode());
        }
      }
    }
    return response;
  }
}
