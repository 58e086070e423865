package io.gofka.metadata.node;

import static io.gofka.platform.config.BrokerGroupKeys.OFFSETS_TOPIC_REPLICATION_FACTOR;
import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_STATE_LOG_REPLICATION_FACTOR;
import static io.gofka.platform.config.ModernGroupKeys.SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR;

import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.node.InternalTopicGrowth.Move;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;

/**
 * Requests the reassignments of {@link InternalTopicGrowth} from the active controller, on a
 * control loop.
 */
public final class InternalTopicGrowthVerticle extends ImageVerticle {
  private static final Logger LOG = Loggers.of(InternalTopicGrowthVerticle.class);
  private static final int TIMEOUT_MS = 30_000;
  private static final long RETRY_MS = 10_000;

  private final InternalTopicGrowth growth;
  private boolean asking;

  public InternalTopicGrowthVerticle(Bus bus, int brokerId, BrokerConfig config) {
    super(bus);
    this.growth =
        new InternalTopicGrowth(
            brokerId,
            Map.of(
                TopicImage.CONSUMER_OFFSETS,
                (int) config.get(OFFSETS_TOPIC_REPLICATION_FACTOR),
                TopicImage.TRANSACTION_STATE,
                (int) config.get(TRANSACTION_STATE_LOG_REPLICATION_FACTOR),
                TopicImage.SCHEMAS,
                (int) config.get(TRANSACTION_STATE_LOG_REPLICATION_FACTOR),
                TopicImage.SHARE_GROUP_STATE,
                (int) config.get(SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR)));
  }

  @Override
  public Future<?> start() {
    return followMetadata();
  }

  @Override
  protected void onImage(ClusterImage next) {
    maybeGrow();
  }

  private void maybeGrow() {
    if (asking) {
      return; // After the current request, the latest image is checked.
    }
    List<Move> moves = growth.onImage(image());
    if (moves.isEmpty()) {
      return;
    }
    asking = true;
    long askedAtOffset = image().metadataOffset();
    LOG.info("{} partitions of internal topics get more replicas: {}", moves.size(), moves);
    ForwardingVerticle.ask(
            bus,
            new CommandRequest<>(
                Commands.ALTER_PARTITION_REASSIGNMENTS,
                request(moves),
                Principal.ANONYMOUS,
                TIMEOUT_MS))
        .onComplete(
            response -> {
              if (isDone(response)) {
                asking = false;
                // The same image gives the same moves. The controller answers those at once, and
                // the repeated requests would keep this loop from applying the next image.
                if (image().metadataOffset() > askedAtOffset) {
                  maybeGrow();
                }
              } else {
                LOG.warn(
                    "Not all partitions of internal topics could get more replicas: {}", response);
                tryAgain();
              }
            },
            cause -> {
              LOG.warn("Internal topics can't get more replicas now: {}", cause.getMessage());
              tryAgain();
            });
  }

  private static AlterPartitionReassignmentsRequest request(List<Move> moves) {
    Map<String, ReassignableTopic> topics = new TreeMap<>();
    for (Move move : moves) {
      topics
          .computeIfAbsent(move.partition().topic(), name -> new ReassignableTopic().name(name))
          .partitions()
          .add(
              new ReassignablePartition()
                  .partitionIndex(move.partition().partition())
                  .replicas(move.replicas()));
    }
    return new AlterPartitionReassignmentsRequest()
        .timeoutMs(TIMEOUT_MS)
        .topics(List.copyOf(topics.values()));
  }

  private static boolean isDone(AlterPartitionReassignmentsResponse response) {
    return response.responses().stream()
        .flatMap(topic -> topic.partitions().stream())
        .allMatch(partition -> partition.errorCode() == ErrorCode.NONE.code());
  }

  private void tryAgain() {
    vertx.setTimer(
        RETRY_MS,
        id -> {
          asking = false;
          maybeGrow();
        });
  }
}
