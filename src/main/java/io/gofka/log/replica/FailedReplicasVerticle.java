package io.gofka.log.replica;

import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.report.ShardStopped;
import io.gofka.log.report.StopReport;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.message.ReplicasFailedCommand;
import io.gofka.protocol.message.ReplicasFailedCommand.ReplicasFailedCommandPartition;
import io.gofka.protocol.message.ReportReplicasCommand;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;

/**
 * Reports replicas whose disk has failed to the active controller, so that other brokers lead their
 * partitions and no leader waits for them. Repeats the report as long as such a replica is in an
 * ISR and another broker is in that ISR too, or in the ELR. It also forwards the shards' reports
 * for elections, so it starts before the shards, and stops after them.
 */
public final class FailedReplicasVerticle extends ImageVerticle {
  private static final Logger LOG = Loggers.of(FailedReplicasVerticle.class);

  /** Pause before a report is repeated. */
  private static final long RETRY_MS = 2_000;

  private static final int REPORT_TIMEOUT_MS = 5_000;

  private final int brokerId;
  private final UUID incarnationId;
  private final long retryMs;
  private final SortedMap<Integer, List<TopicIdPartition>> unusable = new TreeMap<>();
  private boolean pausing;

  /** Only after a controlled shutdown, which shows that a controller answers. */
  private Optional<StopReport> stopReport = Optional.empty();

  private Future<?> stopReported = Future.succeededFuture();

  /**
   * @param incarnationId under which this process is registered
   */
  public FailedReplicasVerticle(Bus bus, int brokerId, UUID incarnationId) {
    this(bus, brokerId, incarnationId, RETRY_MS);
  }

  FailedReplicasVerticle(Bus bus, int brokerId, UUID incarnationId, long retryMs) {
    super(bus);
    this.retryMs = retryMs;
    this.brokerId = brokerId;
    this.incarnationId = incarnationId;
  }

  @Override
  public Future<?> start() {
    return followMetadata()
        .compose(known -> handlers.listen(ReplicaAddresses.REPLICAS_UNUSABLE, this::onUnusable))
        .compose(listening -> handlers.listen(ReplicaAddresses.REPLICA_HANDS_OVER, this::handOver))
        .compose(
            listening ->
                handlers.listen(
                    ImageAddresses.BROKER_MAY_STOP,
                    epoch -> stopReport = Optional.of(new StopReport())))
        .compose(listening -> handlers.listen(ReplicaAddresses.SHARD_STOPPED, this::onShardStopped))
        .compose(listening -> handlers.serve(ReplicaAddresses.REPLICA_REPORT, this::forward));
  }

  @Override
  public Future<?> stop() {
    return super.stop().compose(stopped -> stopReported);
  }

  private void onShardStopped(ShardStopped shard) {
    stopReport.ifPresent(report -> report.add(shard).ifPresent(this::reportStop));
  }

  private void reportStop(ReportReplicasCommand report) {
    stopReported =
        forward(report)
            .onFailure(
                cause ->
                    LOG.info(
                        "The controller hasn't stored where the logs of broker {} end, so elections after a power failure may wait for this broker: {}",
                        brokerId,
                        cause.getMessage()))
            .otherwiseEmpty();
  }

  private Future<Void> forward(ReportReplicasCommand report) {
    var own =
        new ReportReplicasCommand()
            .brokerId(brokerId)
            .incarnationId(incarnationId)
            .stops(report.stops())
            .losses(report.losses())
            .logs(report.logs());
    return ForwardingVerticle.ask(
        bus,
        new CommandRequest<>(
            Commands.REPORT_REPLICAS, own, Principal.ANONYMOUS, REPORT_TIMEOUT_MS));
  }

  @Override
  protected void onImage(ClusterImage next) {
    maybeTell();
  }

  private void onUnusable(ReplicasUnusable told) {
    if (told.partitions().isEmpty()) {
      unusable.remove(told.shard());
    } else {
      unusable.put(told.shard(), told.partitions());
      maybeTell();
    }
  }

  private Optional<BrokerImage> self() {
    return image().broker(brokerId).filter(broker -> broker.incarnationId().equals(incarnationId));
  }

  /** The shard repeats the announcement for as long as it leads. */
  private void handOver(TopicIdPartition partition) {
    self().ifPresent(self -> tell(self, List.of(partition)));
  }

  private void maybeTell() {
    Optional<BrokerImage> self = self();
    if (pausing || unusable.isEmpty() || self.isEmpty()) {
      return;
    }
    List<TopicIdPartition> replicas =
        unusable.values().stream().flatMap(List::stream).filter(this::othersMayLead).toList();
    if (replicas.isEmpty()) {
      return;
    }
    pausing = true;
    vertx.setTimer(
        retryMs,
        id -> {
          pausing = false;
          maybeTell();
        });
    LOG.info(
        "Broker {} reports {} failed replicas to the controller: their disk has failed",
        brokerId,
        replicas.size());
    tell(self.get(), replicas);
  }

  private void tell(BrokerImage self, List<TopicIdPartition> partitions) {
    List<ReplicasFailedCommandPartition> replicas =
        partitions.stream()
            .map(
                partition ->
                    new ReplicasFailedCommandPartition()
                        .topicId(partition.topicId())
                        .partition(partition.partition()))
            .toList();
    ForwardingVerticle.ask(
            bus,
            Commands.REPLICAS_FAILED,
            new ReplicasFailedCommand()
                .brokerId(brokerId)
                .brokerEpoch(self.epoch())
                .partitions(replicas),
            Principal.ANONYMOUS)
        .onFailure(
            cause ->
                LOG.warn(
                    "Failed replicas could not be reported to the controller, will retry: {}",
                    cause.getMessage()));
  }

  private boolean othersMayLead(TopicIdPartition partition) {
    return Optional.ofNullable(image().topicsById().get(partition.topicId()))
        .filter(topic -> partition.partition() < topic.partitions().size())
        .map(topic -> topic.partitions().get(partition.partition()))
        .filter(state -> state.isr().contains(brokerId))
        .filter(state -> state.isr().size() > 1 || !state.elr().isEmpty())
        .isPresent();
  }
}
