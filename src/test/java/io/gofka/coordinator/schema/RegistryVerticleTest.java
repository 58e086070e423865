package io.gofka.coordinator.schema;

import static io.gofka.coordinator.schema.MemoryTopic.refused;
import static io.gofka.support.TestLoop.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.MovableClock;
import io.gofka.coordinator.schema.SchemaAddresses.Excerpt;
import io.gofka.coordinator.schema.SchemaAddresses.Exchange;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.HighestSchemaId;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.schema.Mode;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Version;
import io.gofka.support.TestLoop;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A broker whose first change is committed, but the answer is lost. */
class RegistryVerticleTest {
  private final Vertx vertx = TestVertx.forTest();
  private final MemoryTopic topic = new MemoryTopic(Integer.MAX_VALUE);
  private Runnable meanwhile = () -> {};
  private boolean hasLostAnswer;
  private volatile ClusterImage image;
  private Registry registry;

  @BeforeEach
  void start() throws Exception {
    topic.register("a", "x");
    topic.register("a", "x y?");
    var partition = new PartitionImage(List.of(1), List.of(1), 1, 0, 0);
    image =
        Images.with(
            ClusterImage.EMPTY,
            new TopicImage(topic.id, TopicImage.SCHEMAS, List.of(partition)),
            Map.of("cleanup.policy", "compact"));
    Bus bus = new Bus(vertx);
    TestLoop loop = new TestLoop(vertx);
    loop.run(() -> bus.serve(ImageAddresses.METADATA_IMAGE, any -> Future.succeededFuture(image)));
    loop.run(() -> bus.serve(SchemaAddresses.SCHEMAS_EXCHANGE, this::answer));
    var clock = new MovableClock();
    var verticle =
        new RegistryVerticle(bus, 1, BrokerConfig.DEFAULTS, clock, new Random(1)::nextLong);
    await(vertx.deployVerticle(verticle));
    registry = new NodeRegistry(verticle, Words::parse, clock);
  }

  private Future<Excerpt> answer(Exchange asked) {
    Excerpt excerpt = topic.answer(asked);
    if (asked.entries().isEmpty() || hasLostAnswer) {
      return Future.succeededFuture(excerpt);
    }
    hasLostAnswer = true;
    topic.read();
    meanwhile.run();
    return Future.failedFuture(new ApiException(ErrorCode.NETWORK_EXCEPTION, "it is lost"));
  }

  @Test
  void changeThatIsFoundInTheLogIsAnswered() throws Exception {
    assertEquals(2, await(registry.deleteVersion("a", Version.LATEST, false)));
    assertEquals(List.of(1), await(registry.versions("a", false)));
  }

  @Test
  void changeWhoseProofIsCompactedIsNotDecidedAgain() throws Exception {
    meanwhile =
        () -> {
          topic.register("b", "z");
          topic.compact();
        };

    refused(
        RegistryException.TIMED_OUT,
        () -> await(registry.deleteVersion("a", Version.LATEST, false)));
    assertEquals(List.of(1), await(registry.versions("a", false)));
  }

  @Test
  void idOfAChangeThatWasGivenUpIsNotGivenAgain() throws Exception {
    long offset = topic.loaded.offset();
    int lostId = topic.register("b", "lost").id();
    Map<String, String> recorded =
        new HighestSchemaId(topic.id, lostId, 0)
            .settings().stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    image = Images.configured(image, HighestSchemaId.RESOURCE, recorded);
    topic.giveUpFrom(offset);
    refused(RegistryException.NOT_PERMITTED, () -> await(registry.deleteSubject("a", false)));

    await(registry.setMode(Optional.empty(), Mode.READWRITE, true));

    topic.restart();
    assertEquals(lostId + 1, topic.register("c", "other").id());
  }
}
