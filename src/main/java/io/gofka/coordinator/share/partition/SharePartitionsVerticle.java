package io.gofka.coordinator.share.partition;

import io.gofka.common.Clock;
import io.gofka.common.MovableClock;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.partition.message.MeasureShares;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.VertxLoop;
import io.gofka.platform.config.BrokerConfig;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * Answers {@link ShareAddresses} for a part of the share groups. Runs on a data loop. All
 * partitions of a group are in the same verticle, so that one request can wait for all of them and
 * share its limits among them. Until the first request it only keeps the latest image.
 */
public final class SharePartitionsVerticle extends ImageVerticle {
  private final int shard;
  private final LogShards shards;
  private final int brokerId;
  private final BrokerConfig config;
  private final Clock clock;
  private final SharePartitionCount count;
  private Optional<ShareGroupsShell> groups = Optional.empty();
  private VertxLoop loop;

  /**
   * @param shard which of the {@code shards.count()} verticles this is
   * @param count the same for all of them
   */
  public SharePartitionsVerticle(
      Bus bus,
      int shard,
      LogShards shards,
      int brokerId,
      BrokerConfig config,
      Clock clock,
      SharePartitionCount count) {
    super(bus);
    this.count = count;
    this.shard = shard;
    this.shards = shards;
    this.brokerId = brokerId;
    this.config = config;
    this.clock = clock;
  }

  @Override
  public Future<?> start() {
    loop = new VertxLoop(context, bus, clock);
    return followMetadata()
        .compose(
            first ->
                Future.all(
                    handlers.listen(PlatformAddresses.CLOCK_MOVED, this::onClockMoved),
                    handlers.serve(
                        ShareAddresses.SHARE_ACQUIRE.at(shard), one -> groups().acquire(one)),
                    handlers.serve(
                        ShareAddresses.SHARE_END_WAIT.at(shard), one -> groups().endWait(one)),
                    handlers.serve(
                        ShareAddresses.SHARE_ACKNOWLEDGE.at(shard),
                        one -> groups().acknowledge(one)),
                    handlers.serve(
                        ShareAddresses.SHARE_RELEASE.at(shard), one -> groups().release(one)),
                    handlers.serve(ShareAddresses.SHARE_MEASURE.at(shard), any -> measure())));
  }

  @Override
  public Future<?> stop() {
    groups.ifPresent(shell -> shell.close());
    return Future.join(loop.close(), super.stop());
  }

  private Future<MeasureShares.Measures> measure() {
    return Future.succeededFuture(
        groups.isPresent() ? groups.get().measure() : MeasureShares.Measures.NONE);
  }

  private ShareGroupsShell groups() {
    if (groups.isEmpty()) {
      BrokerShell broker = new BrokerShell(loop, bus, brokerId, shards, config, clock, count);
      broker.onImage(image());
      groups = Optional.of(new ShareGroupsShell(broker));
    }
    return groups.get();
  }

  @Override
  protected void onChange(ImageChange change) {
    groups.ifPresent(shell -> shell.onMetadataChanged(change));
  }

  private void onClockMoved(MovableClock.Moved moved) {
    groups.ifPresent(shell -> shell.onTimeSkipped(moved.byMs()));
  }
}
