package io.gofka.node;

import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.RegisterBroker.Registration;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.Images;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeRegistrationTest {
  @TempDir Path folder;

  @Test
  void listenerIsToldByTheHostThatItIsConfiguredWith() throws Exception {
    assertEquals(
        List.of(
            new Endpoint("PLAINTEXT", Optional.of("localhost"), 9092),
            new Endpoint("INSIDE", Optional.of("10.0.0.5"), 9093),
            new Endpoint("OUTSIDE", Optional.of("kafka.example.com"), 19094),
            new Endpoint("ANY", Optional.empty(), 9095),
            new Endpoint("LINK", Optional.empty(), 9096)),
        endpoints(
            """
            kafka:
              listeners: PLAINTEXT://localhost:9092,INSIDE://10.0.0.5:9093,OUTSIDE://0.0.0.0:9094,ANY://0.0.0.0:9095,LINK://[fe80::1%2]:9096
              advertised.listeners: OUTSIDE://kafka.example.com:19094
              listener.security.protocol.map: PLAINTEXT:PLAINTEXT,INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,ANY:PLAINTEXT,LINK:PLAINTEXT
            """));
  }

  @Test
  void onlyBrokerThatIsUnregisteredBeforeItsRegistrationIsAnsweredRegistersAgain()
      throws Exception {
    Vertx vertx = TestVertx.create();
    try {
      Bus bus = new Bus(vertx);
      var node =
          new NodeRegistration(
              bus, NodeConfigReader.read(Optional.empty(), Map.of()), new UUID(1, 1));
      BlockingQueue<Promise<CommandResult<?>>> asked = new LinkedBlockingQueue<>();
      vertx
          .deployVerticle(
              context ->
                  bus.serve(CommandAddresses.ASK_CONTROLLER, request -> Future.future(asked::add))
                      .compose(served -> node.keepOnlyBrokerRegistered(1, List::of)))
          .await();

      ClusterImage first = Images.withBrokers(ClusterImage.EMPTY, new TreeMap<>());
      bus.announce(ImageAddresses.METADATA_CHANGED, change(first));
      Promise<CommandResult<?>> answer = asked.take();
      long epoch = first.metadataOffset() + 1;
      ClusterImage later = first;
      while (later.metadataOffset() <= epoch) {
        later = Images.withBrokers(later, new TreeMap<>());
      }
      bus.announce(ImageAddresses.METADATA_CHANGED, change(later));
      bus.delivered(ImageAddresses.METADATA_CHANGED).await();
      answer.complete(new CommandResult<>(new Registration(1, "cluster", epoch), epoch));

      assertNotNull(asked.poll(LIMIT.toSeconds(), TimeUnit.SECONDS));
    } finally {
      vertx.close().await();
    }
  }

  private static ImageChange change(ClusterImage image) {
    return new ImageChange(image, List.of(), List.of(), Set.of());
  }

  private List<Endpoint> endpoints(String yaml) throws Exception {
    Path file = Files.writeString(folder.resolve("node.yaml"), yaml);
    NodeConfig config = NodeConfigReader.read(Optional.of(file), Map.of());
    return new NodeRegistration(null, config, new UUID(1, 1))
        .endpoints(config.kafka().get(LISTENERS));
  }
}
