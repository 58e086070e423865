package io.gofka.node.metrics;

import io.gofka.common.Clock;
import io.gofka.common.DiskHealth;
import io.gofka.log.message.MeasureLogs.LogMeasures;
import io.gofka.log.message.SampleLeaderships;
import io.gofka.log.replica.LeadershipClaim.Verdict;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.metadata.image.BrokerLease;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageShell;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusHandlers;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds out whether a node is ready: its start is complete, every shard answers, no log directory
 * is offline, no disk hangs, the broker still leads its partitions, and its replicas have been in
 * sync since the start. After the end of its lease, the brokers that could have taken over are
 * asked.
 *
 * <p>Runs on the loop of the HTTP server.
 */
final class ReadinessShell {
  private final Bus bus;
  private final Supplier<Future<List<LogMeasures>>> measures;

  /** Brokers that are alone never get another one. */
  private BrokerLease lease = BrokerLease.ENDLESS;

  private boolean started;
  private Optional<InitialSync> sync = Optional.empty();

  /**
   * @param measures asks all log shards
   */
  ReadinessShell(Bus bus, Supplier<Future<List<LogMeasures>>> measures) {
    this.bus = bus;
    this.measures = measures;
  }

  Future<Void> listen(BusHandlers handlers) {
    return handlers.listen(ImageAddresses.BROKER_LEASE, announced -> lease = announced);
  }

  /**
   * The node's start is complete.
   *
   * @param initialSync empty when there are no other brokers to be in sync with
   */
  Future<Void> onStarted(Optional<InitialSync> initialSync) {
    started = true;
    sync = initialSync;
    return sync.isEmpty()
        ? Future.succeededFuture()
        : new ImageShell(bus).follow(sync.get()::onImage).mapEmpty();
  }

  /** Why the node isn't ready, as a sentence without the full stop; empty when it is. */
  Future<Optional<String>> obstacle(DiskStallShell stalls) {
    if (!started) {
      return because("the node is starting");
    }
    return stalls
        .states()
        .compose(
            disks ->
                isOutOfService(disks.worst())
                    ? because(disks.describeWorst())
                    : stalls.unlessStalled(ofBroker(), late -> Optional.of(late.describeWorst())));
  }

  /** A broker whose disk crawls serves its clients until it is fenced. */
  private boolean isOutOfService(DiskHealth disk) {
    return disk == DiskHealth.HUNG || (disk.isStalledOrRecovering() && lease.isRefused());
  }

  private Future<Optional<String>> ofBroker() {
    if (lease.isRefused()) {
      return because("the broker is fenced, or not registered");
    }
    return lease.isOver(Clock.SYSTEM.nowMs())
        ? bus.request(ReplicaAddresses.CONFIRM_ALL_LEADERSHIPS, new SampleLeaderships())
            .otherwise(Verdict.UNCONFIRMED)
            .compose(this::withoutController)
        : ofReplicas();
  }

  private static Future<Optional<String>> because(String why) {
    return Future.succeededFuture(Optional.of(why));
  }

  private Future<Optional<String>> withoutController(Verdict verdict) {
    return switch (verdict) {
      case CONFIRMED -> ofReplicas();
      case SUPERSEDED ->
          because("no connection to the controllers, and other brokers have taken over partitions");
      case UNCONFIRMED ->
          because(
              "no connection to the controllers, nor to a broker that may have taken over"
                  + " partitions");
    };
  }

  private Future<Optional<String>> ofReplicas() {
    return measures
        .get()
        .map(
            all -> {
              List<String> offline = NodeMetrics.offlineDirectories(all);
              return offline.isEmpty()
                  ? sync.flatMap(InitialSync::obstacle)
                  : Optional.of("offline: " + String.join(", ", offline));
            })
        .otherwise(cause -> Optional.of("a log shard doesn't answer: " + cause));
  }
}
