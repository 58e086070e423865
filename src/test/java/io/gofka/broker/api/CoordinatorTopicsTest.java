package io.gofka.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ManualClock;
import io.gofka.common.Principal;
import io.gofka.common.tls.LogLines;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.platform.config.CordonedDirs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CoordinatorTopicsTest {
  private final LogLines log = new LogLines(CoordinatorTopics.class);
  private final ManualClock clock = new ManualClock();
  private AdminBroker broker;
  private CoordinatorTopics topics;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    broker = new AdminBroker(directory, Map.of());
    topics = new CoordinatorTopics(broker.context, clock);
  }

  @AfterEach
  void stop() throws Exception {
    log.close();
    broker.close();
  }

  private void create(String topic) throws Exception {
    var client = new RequestContext((short) 0, "test", AdminBroker.CONNECTION, Principal.ANONYMOUS);
    broker.loop.run(() -> topics.create(topic, client));
  }

  private void cordonOnlyBroker() throws Exception {
    var cordon = new CordonedDirs(List.of(CordonedDirs.ALL));
    var register =
        new RegisterBroker(
            "n1",
            OptionalInt.of(1),
            Optional.empty(),
            List.of(new Endpoint("PLAINTEXT", Optional.empty(), 9092)),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            OptionalLong.empty(),
            BrokerFacts.withDirectories(Features.supported(), List.of("/data"), cordon));
    broker.loop.run(
        () ->
            ForwardingVerticle.ask(
                broker.context.bus(), Commands.REGISTER_BROKER, register, Principal.ANONYMOUS));
  }

  @Test
  void refusalIsLoggedWithItsReasonOnceInAnInterval() throws Exception {
    cordonOnlyBroker();
    String line =
        "__consumer_offsets can't be created: Unable to replicate the partition 1 time(s): all log directories of the brokers [1] are cordoned";

    create(TopicImage.CONSUMER_OFFSETS);
    clock.advance(CoordinatorTopics.WARNING_INTERVAL_MS - 1);
    create(TopicImage.CONSUMER_OFFSETS);
    assertEquals(1, log.count(line));

    create(TopicImage.TRANSACTION_STATE);
    assertEquals(1, log.count("__transaction_state can't be created"));

    clock.advance(1);
    create(TopicImage.CONSUMER_OFFSETS);
    assertEquals(2, log.count(line));
  }

  @Test
  void creationIsNoReasonToWarn() throws Exception {
    create(TopicImage.CONSUMER_OFFSETS);

    assertTrue(broker.image().topic(TopicImage.CONSUMER_OFFSETS).isPresent());
    assertEquals(0, log.count("can't be created"));
  }
}
