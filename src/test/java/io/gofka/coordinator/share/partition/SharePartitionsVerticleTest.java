package io.gofka.coordinator.share.partition;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.MovableClock;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.coordinator.share.partition.message.MeasureShares;
import io.gofka.coordinator.share.partition.message.ReleaseRecords;
import io.gofka.coordinator.share.partition.message.ShareMember;
import io.gofka.coordinator.share.state.ShareStateAddresses;
import io.gofka.log.message.LogAddresses;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.node.TestVertx;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The verticle on a real event loop and bus: its addresses, announcements and timers. */
class SharePartitionsVerticleTest {
  private static final int LONG_WAIT_MS = 200_000;

  private final Vertx vertx = TestVertx.forTest(new VertxOptions().setEventLoopPoolSize(1));
  private final Bus bus = new Bus(vertx);
  private final ShareWorld world = new ShareWorld();
  private String deployment;

  @BeforeEach
  void start() throws Exception {
    world.logs.get(0).append(2);
    Deployable others =
        context ->
            Future.all(
                bus.serve(
                    ImageAddresses.METADATA_IMAGE,
                    any -> Future.succeededFuture(world.metadata().image())),
                forward(ShareStateAddresses.SHARE_STATE),
                forward(LogAddresses.LOG_READ.at(0)),
                forward(LogAddresses.LOG_LIST_EPOCHS.at(0)),
                forward(LogAddresses.LOG_COMPLETE_READ.at(0)),
                forward(LogAddresses.LOG_FIND_OFFSETS.at(0)));
    get(vertx.deployVerticle(others));
    deployment =
        get(
            vertx.deployVerticle(
                new SharePartitionsVerticle(
                    bus,
                    0,
                    ShareWorld.SHARDS,
                    1,
                    BrokerConfig.DEFAULTS,
                    Clock.SYSTEM,
                    new SharePartitionCount())));
    assertEquals(List.of(new AcquireRecords.Range(0, 1, 1)), acquired(acquire(1, LONG_WAIT_MS)));
  }

  @Test
  void locksEndByAcknowledgementReleaseAndSkippedTime() throws Exception {
    var accept = SharePartitionScenario.batch(0, 0, AcknowledgeRecords.Type.ACCEPT);
    var request = new AcknowledgeRecords(member(), List.of(SharePartitionScenario.batches(accept)));
    var reply = get(bus.request(ShareAddresses.SHARE_ACKNOWLEDGE.at(0), request));
    assertEquals(ErrorCode.NONE, reply.results().get(0).error());

    get(bus.request(ShareAddresses.SHARE_RELEASE.at(0), new ReleaseRecords(member())));
    assertEquals(List.of(new AcquireRecords.Range(1, 1, 2)), acquired(acquire(2, LONG_WAIT_MS)));

    bus.announce(
        PlatformAddresses.CLOCK_MOVED, new MovableClock.Moved(SharePartitionScenario.LOCK_MS));
    get(bus.delivered(PlatformAddresses.CLOCK_MOVED));
    assertEquals(List.of(new AcquireRecords.Range(1, 1, 3)), acquired(acquire(3, 0)));

    var measures = get(bus.request(ShareAddresses.SHARE_MEASURE.at(0), new MeasureShares()));
    assertEquals(4, measures.records().get(MeasureShares.Event.DELIVERED));
  }

  @Test
  void waitEndsByItsTimeOnRequestAndWhenTheLeaderChanges() throws Exception {
    assertEquals(List.of(), get(acquire(2, 1)).results());

    var ended = acquire(3, LONG_WAIT_MS);
    var waiting = acquire(4, LONG_WAIT_MS);
    get(bus.request(ShareAddresses.SHARE_END_WAIT.at(0), new AcquireRecords.EndWait(3)));
    assertEquals(List.of(), get(ended).results());

    world.elect(2);
    bus.announce(ImageAddresses.METADATA_CHANGED, world.metadata());
    assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, get(waiting).results().get(0).error());
  }

  @Test
  void stopAnswersThoseWhoWait() throws Exception {
    var waiting = acquire(2, LONG_WAIT_MS);
    get(acquire(3, 1));
    get(vertx.undeploy(deployment));
    assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, get(waiting).results().get(0).error());
  }

  private <Q, R> Future<Void> forward(Address<Q, R> address) {
    return bus.serve(address, message -> world.request(address, message));
  }

  private static ShareMember member() {
    return SharePartitionScenario.member("a");
  }

  private Future<AcquireRecords.Reply> acquire(long id, int waitMs) {
    var limits =
        new AcquireRecords.Limits(9, 9, 1, 10_000, waitMs, AcquireRecords.Mode.RECORD_LIMIT);
    return bus.request(
        ShareAddresses.SHARE_ACQUIRE.at(0),
        new AcquireRecords(id, member(), List.of(), List.of(ShareWorld.FIRST), limits));
  }

  private static List<AcquireRecords.Range> acquired(Future<AcquireRecords.Reply> reply)
      throws Exception {
    AcquireRecords.Result result = get(reply).results().get(0);
    result.records().release();
    return result.acquired();
  }

  private static <T> T get(Future<T> future) throws Exception {
    return future.await(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }
}
