package io.gofka.coordinator.schema;

import static io.gofka.coordinator.schema.MemoryTopic.refused;
import static io.gofka.support.TestLoop.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.MovableClock;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.decision.InternalTopics;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageDifference;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.RaiseSchemaIdCommand;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestLoop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The leader of a {@code _schemas} whose ids are not in the metadata, as release 0.2.0 leaves it.
 */
@InLongRuns
class IdsAfterUpgradeTest {
  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final TestLoop loop = new TestLoop(vertx);
  private final MovableClock clock = new MovableClock();
  private final MemoryTopic topic = new MemoryTopic(Integer.MAX_VALUE);
  private final Promise<Integer> recorded = Promise.promise();
  private volatile boolean isReadable = true;
  private ClusterImage image;
  private Registry registry;

  @BeforeEach
  void start() throws Exception {
    topic.register("a", "x");
    topic.register("b", "y");
    topic.purge("b");
    Map<String, String> settings = new HashMap<>();
    InternalTopics.schemasTopic(BrokerConfig.DEFAULTS, ClusterImage.EMPTY)
        .configs()
        .forEach(each -> settings.put(each.name(), each.value()));
    var partition = new PartitionImage(List.of(1), List.of(1), 1, 0, 0);
    image =
        Images.with(
            ClusterImage.EMPTY,
            new TopicImage(topic.id, TopicImage.SCHEMAS, List.of(partition)),
            settings);
    loop.run(() -> bus.serve(ImageAddresses.METADATA_IMAGE, any -> Future.succeededFuture(image)));
    loop.run(() -> bus.serve(SchemaAddresses.SCHEMAS_EXCHANGE, this::answer));
    loop.run(
        () ->
            bus.serve(
                CommandAddresses.ASK_CONTROLLER,
                request -> {
                  recorded.tryComplete(((RaiseSchemaIdCommand) request.asked()).highestId());
                  return Future.succeededFuture(new CommandResult<>(null, 0));
                }));
    var verticle = new RegistryVerticle(bus, 1, BrokerConfig.DEFAULTS, clock, () -> 1);
    await(vertx.deployVerticle(verticle));
    registry = new NodeRegistry(verticle, Words::parse, clock);
  }

  private Future<SchemaAddresses.Excerpt> answer(SchemaAddresses.Exchange asked) {
    if (isReadable) {
      return Future.succeededFuture(topic.answer(asked));
    }
    var _ = clock.advance(Duration.ofMinutes(1));
    return Future.failedFuture(new ApiException(ErrorCode.REQUEST_TIMED_OUT, "a replica is down"));
  }

  private void announceImage() throws Exception {
    bus.announce(
        ImageAddresses.METADATA_CHANGED, ImageDifference.between(ClusterImage.EMPTY, image));
    await(bus.delivered(ImageAddresses.METADATA_CHANGED));
  }

  @Test
  void highestIdIsRecordedWithoutAnyRequest() throws Exception {
    announceImage();

    assertEquals(2, await(recorded.future()));
  }

  @Test
  void failedLoadIsRepeatedAtTheNextChangeOfTheMetadata() throws Exception {
    isReadable = false;
    announceImage();
    refused(RegistryException.UNREACHABLE, () -> await(registry.subjects("", false)));

    isReadable = true;
    announceImage();

    assertEquals(2, await(recorded.future()));
  }
}
