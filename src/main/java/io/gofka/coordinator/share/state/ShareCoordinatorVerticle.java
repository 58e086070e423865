package io.gofka.coordinator.share.state;

import static io.gofka.platform.config.ModernGroupKeys.SHARE_COORDINATOR_LOAD_BUFFER_SIZE;
import static io.gofka.platform.config.ModernGroupKeys.SHARE_COORDINATOR_STATE_TOPIC_COMPRESSION_CODEC;
import static io.gofka.platform.config.ModernGroupKeys.SHARE_COORDINATOR_WRITE_TIMEOUT_MS;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.runtime.CoordinatorSettings;
import io.gofka.coordinator.runtime.CoordinatorVerticle;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.record.compression.Codec;
import io.netty.buffer.ByteBufUtil;

/**
 * Coordinates the share partitions whose partitions of {@code __share_group_state} this broker
 * leads.
 *
 * <p>An operation is answered only if no other broker was its coordinator at the time. A former
 * coordinator would otherwise return state that lacks acknowledgements.
 */
public final class ShareCoordinatorVerticle
    extends CoordinatorVerticle<ShareRecord, ShareCoordinator> {
  private final LogShards shards;
  private final BrokerConfig config;

  public ShareCoordinatorVerticle(
      Bus bus, int brokerId, LogShards shards, BrokerConfig config, Clock clock) {
    super(
        bus,
        brokerId,
        shards,
        new CoordinatorSettings(
            TopicImage.SHARE_GROUP_STATE,
            config.get(SHARE_COORDINATOR_WRITE_TIMEOUT_MS),
            config.get(SHARE_COORDINATOR_LOAD_BUFFER_SIZE),
            Codec.ofId(config.get(SHARE_COORDINATOR_STATE_TOPIC_COMPRESSION_CODEC)).orElseThrow()),
        new ShareRecordCodec(),
        clock);
    this.shards = shards;
    this.config = config;
  }

  @Override
  protected ShareCoordinator newStateMachine(TopicIdPartition partition, int coordinatorEpoch) {
    return new ShareCoordinator(
        ShareCoordinatorSettings.of(config), this::image, partition, shards.of(partition));
  }

  @Override
  protected void serveRequests() {
    serveEachProven(
        ShareStateAddresses.SHARE_STATE_HERE,
        StateRequest::operations,
        operation -> checked(operation).key().coordinatorKey(),
        ShareCoordinator::on,
        (operation, refused) -> StateResult.failed(refused));
  }

  /**
   * @throws ApiException INVALID_REQUEST when the operation is wrong whatever the state is
   */
  private static StateOperation checked(StateOperation operation) {
    String groupId = operation.key().groupId();
    if (groupId.isEmpty() || ByteBufUtil.utf8Bytes(groupId) > Short.MAX_VALUE) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST, "a group id has 1 to " + Short.MAX_VALUE + " bytes");
    }
    atLeast(0, operation.key().partition().partition(), "partition");
    switch (operation) {
      case StateOperation.Initialize initialize -> {
        atLeast(0, initialize.stateEpoch(), "state epoch");
        atLeast(ShareState.NOT_SET, initialize.startOffset(), "start offset");
      }
      case StateOperation.Read read ->
          atLeast(ShareState.NOT_SET, read.leaderEpoch(), "leader epoch");
      case StateOperation.Write write -> {
        atLeast(ShareState.NOT_SET, write.stateEpoch(), "state epoch");
        atLeast(ShareState.NOT_SET, write.leaderEpoch(), "leader epoch");
        atLeast(ShareState.NOT_SET, write.startOffset(), "start offset");
        atLeast(ShareState.NOT_SET, write.deliveryCompleteCount(), "delivery complete count");
      }
      case StateOperation.Delete _, StateOperation.ReadSummary _ -> {}
    }
    return operation;
  }

  private static void atLeast(long least, long value, String name) {
    if (value < least) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "the " + name + " is " + value + ", but must be at least " + least);
    }
  }
}
