package io.gofka.coordinator.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.ManualClock;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.log.message.ClaimTransactions.Claim;
import io.gofka.log.message.FindDoubtfulTransactions.Found;
import io.gofka.log.message.FindDoubtfulTransactions.Unended;
import io.gofka.log.message.FindDoubtfulTransactions.Writer;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.TopicImage;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestLoop;
import io.gofka.system.process.Await;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** With a scripted shard and coordinator. Whole clusters are in {@code TransactionSimulation}. */
@InLongRuns
class OrphanVerticleTest {
  private static final TopicIdPartition ORDERS = new TopicIdPartition(new UUID(1, 1), "orders", 0);

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final List<PartitionMarker> markers = new CopyOnWriteArrayList<>();

  private Clock clock = Clock.SYSTEM;

  private static Unended orphanOf(long producerId) {
    var writer = new Writer(ORDERS, 0, new ProducerIdAndEpoch(producerId, (short) 5));
    return new Unended(writer, producerId, -1, true);
  }

  private Future<List<Written>> write(WriteTransactionMarkers request) {
    markers.addAll(request.markers());
    return Future.succeededFuture(List.of(new Written(ORDERS, ErrorCode.NONE, 9)));
  }

  private void start(ClusterImage image, Found found, BrokerConfig config) throws Exception {
    new TestLoop(vertx)
        .run(
            () ->
                Future.all(
                    bus.serve(
                        ImageAddresses.METADATA_IMAGE, asked -> Future.succeededFuture(image)),
                    bus.serve(
                        LogAddresses.LOG_DOUBTFUL_TRANSACTIONS.at(0),
                        asked -> Future.succeededFuture(found)),
                    bus.serve(
                        TransactionAddresses.TRANSACTION_CLAIM,
                        asked ->
                            Future.succeededFuture(
                                Collections.nCopies(asked.writers().size(), Claim.NONE))),
                    bus.serve(TransactionAddresses.TRANSACTION_WRITE_MARKERS, this::write)));
    TestLoop.await(
        vertx.deployVerticle(new OrphanVerticle(bus, 1, new LogShards(1), config, clock)));
  }

  @Test
  void withoutCoordinatorsOnlyAnInheritedTransactionOfAPromotedTopicIsAborted() throws Exception {
    var metadata = new CoordinatorDriver();
    metadata.topic("orders", 1);
    var promoted = new TopicIdPartition(metadata.topic("promoted", 1), "promoted", 0);
    var recent = new Writer(promoted, 0, new ProducerIdAndEpoch(8, (short) 5));
    var inherited = new Writer(promoted, 0, new ProducerIdAndEpoch(9, (short) 5));
    var open =
        List.of(
            orphanOf(7), new Unended(recent, 8, -1, false), new Unended(inherited, 0, -1, true));
    start(
        Images.mirrored(metadata.image(), "promoted", State.PROMOTED),
        new Found(open, List.of(), List.of(recent), List.of()),
        BrokerConfig.DEFAULTS);

    Await.until("a marker is written", () -> !markers.isEmpty());
    assertEquals(9, markers.get(0).producerId());
    assertEquals(EndTxnMarker.Type.ABORT, markers.get(0).type());
  }

  @Test
  void followerSendsTheLeaderAnAbortForATransactionThatStaysOpen() throws Exception {
    var metadata = new CoordinatorDriver();
    var promoted = new TopicIdPartition(metadata.topic("promoted", 1), "promoted", 0);
    var open =
        new Unended(new Writer(promoted, 0, new ProducerIdAndEpoch(8, (short) 5)), 3, -1, false);
    var movable = new ManualClock();
    clock = movable;
    start(
        Images.mirrored(metadata.image(), "promoted", State.PROMOTED),
        new Found(List.of(), List.of(), List.of(), List.of(open)),
        BrokerConfig.DEFAULTS);

    Await.until(
        "a marker is written",
        () -> {
          movable.advance(Suspects.LONG_OPEN_MS);
          return !markers.isEmpty();
        });
    assertEquals(open.abortIfUnknownToTheLeader(), markers.get(0));
  }

  @Test
  void withoutVerificationOnlyAnOrphanThatHoldsUpAMarkerIsAborted() throws Exception {
    var metadata = new CoordinatorDriver();
    metadata.topic(TopicImage.TRANSACTION_STATE, 1);
    var found =
        new Found(
            List.of(orphanOf(7), orphanOf(8)), List.of(), List.of(orphanOf(8).writer()), List.of());
    var config = BrokerConfig.of(Map.of("transaction.partition.verification.enable", "false"));
    start(metadata.image(), found, config);

    Await.until("a marker is written", () -> !markers.isEmpty());
    assertEquals(8, markers.get(0).producerId());
    assertEquals(EndTxnMarker.Type.ABORT, markers.get(0).type());
    assertEquals(0, markers.get(0).coordinatorEpoch(), "-1 is the epoch of restored markers");
  }
}
