package io.gofka.log.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ManualClock;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.MeasureTiers;
import io.gofka.log.message.MeasureTiers.Status;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.node.TestVertx;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.message.UpdateTiersCommand;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import io.gofka.protocol.message.UpdateTiersReply;
import io.gofka.protocol.message.UpdateTiersReply.TierRefusal;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TierVerticleTest {
  private static final UUID TOPIC = new UUID(1, 1);

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final ManualClock clock = new ManualClock(0, 0);
  private final List<UpdateTiersCommand> commands = new CopyOnWriteArrayList<>();
  private final Promise<CommandResult<?>> decision = Promise.promise();
  private volatile boolean hasKeys;

  private Bucket open() {
    if (!hasKeys) {
      throw new BucketException("Set the keys.");
    }
    return new MemoryBucket();
  }

  @BeforeEach
  void start() {
    ClusterImage image = ClusterImage.EMPTY;
    vertx
        .deployVerticle(
            context ->
                Future.all(
                    bus.serve(ImageAddresses.METADATA_IMAGE, q -> Future.succeededFuture(image)),
                    bus.serve(
                        LogAddresses.LOG_MEASURE_TIERS.at(0),
                        query -> Future.succeededFuture(List.of())),
                    bus.serve(
                        CommandAddresses.ASK_CONTROLLER,
                        request -> {
                          commands.add((UpdateTiersCommand) request.asked());
                          return decision.future();
                        })))
        .await();
    var bucket = new LazyBucket(this::open);
    vertx
        .deployVerticle(new TierVerticle(bus, 1, 0, new LogShards(1), bucket, clock, new Random(1)))
        .await();
  }

  private Status status(MeasureTiers query) {
    return bus.request(LogAddresses.TIER_STATUS, query).await();
  }

  @Test
  void statusChecksTheBucketAgainForUsersButNotForMetrics() {
    var failed = new Status("Set the keys.", 1, List.of(), "", false);
    assertEquals(failed, status(MeasureTiers.CHECKED));
    hasKeys = true;
    clock.advance(10_000);
    assertEquals(failed, status(MeasureTiers.UNCHECKED));
    assertEquals(new Status("", 1, List.of(), "", false), status(MeasureTiers.CHECKED));
  }

  @Test
  void updatesThatWaitGoTogetherAndEachGetsItsOwnAnswer() {
    List<Future<Void>> answers =
        IntStream.range(0, 3)
            .mapToObj(i -> new TierUpdate().topicId(TOPIC).partition(i))
            .map(update -> bus.request(LogAddresses.TIER_UPDATE, update))
            .toList();
    status(MeasureTiers.UNCHECKED); // Behind the updates.
    var reply = new UpdateTiersReply();
    short fenced = ErrorCode.FENCED_LEADER_EPOCH.code();
    reply
        .refusals()
        .add(new TierRefusal().topicId(TOPIC).partition(1).errorCode(fenced).errorMessage("no"));
    decision.complete(new CommandResult<>(reply, 0));

    answers.get(0).await();
    answers.get(2).await();
    var refused = assertThrows(ApiException.class, answers.get(1)::await);
    assertEquals(ErrorCode.FENCED_LEADER_EPOCH, refused.errorCode());
    assertEquals(List.of(1, 2), commands.stream().map(it -> it.partitions().size()).toList());
    assertEquals(
        new Status("Set the keys.", 2, List.of(), "", false), status(MeasureTiers.CHECKED));
  }
}
