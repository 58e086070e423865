package io.gofka.log.replica;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.protocol.message.AlterPartitionCommand;
import io.gofka.protocol.message.AlterPartitionCommand.AlterPartitionCommandInSync;
import io.gofka.protocol.message.AlterPartitionCommand.AlterPartitionCommandPartition;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Sends the ISR changes of this broker's leaders to the active controller, with the broker epoch of
 * this process: the controller refuses changes of an earlier or later process with the same broker
 * id.
 */
public final class IsrVerticle extends BusVerticle {
  /** After this time the leaders try again; another controller may be active by then. */
  static final int TIMEOUT_MS = 5_000;

  private final int brokerId;
  private final UUID incarnationId;

  /**
   * @param incarnationId under which this process is registered
   */
  public IsrVerticle(Bus bus, int brokerId, UUID incarnationId) {
    super(bus);
    this.brokerId = brokerId;
    this.incarnationId = incarnationId;
  }

  @Override
  public Future<?> start() {
    return handlers.serve(ReplicaAddresses.REPLICA_CHANGE_ISRS, this::change);
  }

  private Future<List<ErrorCode>> change(ChangeIsrs wanted) {
    return bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .map(this::brokerEpoch)
        .compose(brokerEpoch -> ask(command(wanted, brokerEpoch)));
  }

  /** A process may register more than once; its incarnation id stays the same. */
  private long brokerEpoch(ClusterImage image) {
    Optional<BrokerImage> own = image.broker(brokerId);
    return own.filter(broker -> broker.incarnationId().equals(incarnationId))
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.STALE_BROKER_EPOCH,
                    "broker " + brokerId + " is not registered as " + incarnationId))
        .epoch();
  }

  private AlterPartitionCommand command(ChangeIsrs wanted, long brokerEpoch) {
    return new AlterPartitionCommand()
        .brokerId(brokerId)
        .brokerEpoch(brokerEpoch)
        .partitions(wanted.changes().stream().map(IsrVerticle::change).toList());
  }

  private static AlterPartitionCommandPartition change(IsrChange change) {
    return new AlterPartitionCommandPartition()
        .topicId(change.topicId())
        .partition(change.partition())
        .leaderEpoch(change.leaderEpoch())
        .partitionEpoch(change.partitionEpoch())
        .isr(
            change.isr().stream()
                .map(
                    each ->
                        new AlterPartitionCommandInSync()
                            .brokerId(each.brokerId())
                            .brokerEpoch(each.brokerEpoch()))
                .toList())
        .leaderRecoveryState(change.leaderRecoveryState().code());
  }

  private Future<List<ErrorCode>> ask(AlterPartitionCommand command) {
    return ForwardingVerticle.ask(
            bus,
            new CommandRequest<>(
                Commands.ALTER_PARTITION, command, Principal.ANONYMOUS, TIMEOUT_MS))
        .map(
            reply ->
                reply.partitions().stream().map(each -> ErrorCode.of(each.errorCode())).toList());
  }
}
