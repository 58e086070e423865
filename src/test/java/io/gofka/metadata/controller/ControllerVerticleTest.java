package io.gofka.metadata.controller;

import static io.gofka.support.TestLoop.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.common.ProducerIds;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandAddresses.NextProducerId;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.command.RegisterBroker.Registration;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageAddresses.CurrentImage;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.metadata.node.MetadataVerticle;
import io.gofka.metadata.node.ProducerIdVerticle;
import io.gofka.metadata.raft.LogDamagedException;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.metadata.raft.shell.LoneLog;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.AllocateProducerIdsRequest;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.support.Requests;
import io.gofka.support.TestLoop;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verticles on real event loops and a real log: order, answers, restarts. */
class ControllerVerticleTest {
  @TempDir Path directory;

  private final List<Node> nodes = new ArrayList<>();

  /** One process as far as metadata goes. */
  private final class Node {
    final Vertx vertx = TestVertx.create();
    final Bus bus = new Bus(vertx);
    final TestLoop client = new TestLoop(vertx);
    private ClusterImage heard = ClusterImage.EMPTY;

    Node start() throws Exception {
      nodes.add(this);
      await(vertx.deployVerticle(new MetadataVerticle(bus)));
      await(vertx.deployVerticle(new ForwardingVerticle(bus)));
      ReplicatedLog log = LoneLog.in(vertx, bus, directory, "n1");
      await(vertx.deployVerticle(new ControllerVerticle(bus, log, BrokerConfig.DEFAULTS)));
      client.run(
          () ->
              bus.listen(
                  ImageAddresses.METADATA_CHANGED,
                  change -> {
                    assertTrue(change.image().metadataOffset() >= heard.metadataOffset());
                    heard = change.image();
                  }));
      return this;
    }

    Registration register() throws Exception {
      return ask(
          Commands.REGISTER_BROKER,
          new RegisterBroker("n1", OptionalInt.empty(), List.of(), Optional.empty()));
    }

    <Q, R> R ask(Command<Q, R> command, Q asked) throws Exception {
      return client.run(() -> later(command, asked));
    }

    /** Asks on the present loop. */
    <Q, R> Future<R> later(Command<Q, R> command, Q asked) {
      return ForwardingVerticle.ask(bus, command, asked, Principal.ANONYMOUS);
    }

    ClusterImage image() throws Exception {
      return client.run(() -> bus.request(ImageAddresses.METADATA_IMAGE, new CurrentImage()));
    }

    long nextProducerId() throws Exception {
      return client.run(() -> bus.request(CommandAddresses.NEXT_PRODUCER_ID, new NextProducerId()));
    }

    void stop() throws Exception {
      nodes.remove(this);
      await(vertx.close());
    }
  }

  @AfterEach
  void stopAll() throws Exception {
    for (Node node : List.copyOf(nodes)) {
      node.stop();
    }
  }

  private static CreateTopicsRequest create(String... names) {
    return Requests.create(
        Arrays.stream(names)
            .map(name -> Requests.topic(name, 2, 1))
            .toArray(CreatableTopic[]::new));
  }

  @Test
  void askerHasHeardOfItsChangeBeforeItGetsItsAnswer() throws Exception {
    Node node = new Node().start();
    node.register();
    for (int i = 0; i < 200; i++) {
      String name = "t" + i;
      boolean known =
          node.client.run(
              () ->
                  node.later(Commands.CREATE_TOPICS, create(name))
                      .map(created -> node.heard.topic(name).isPresent()));
      assertTrue(known, name);
    }
  }

  @Test
  void commandsThatArriveTogetherAreDecidedOneAfterTheOther() throws Exception {
    Node node = new Node().start();
    node.register();
    List<Short> errors =
        node.client.run(
            () -> {
              List<Future<CreateTopicsResponse>> asked = new ArrayList<>();
              for (int i = 0; i < 100; i++) {
                asked.add(node.later(Commands.CREATE_TOPICS, create("same")));
              }
              return Future.all(asked)
                  .map(
                      all ->
                          asked.stream()
                              .map(future -> future.result().topics().get(0).errorCode())
                              .toList());
            });
    assertEquals(1, Collections.frequency(errors, ErrorCode.NONE.code()));
    assertEquals(99, Collections.frequency(errors, ErrorCode.TOPIC_ALREADY_EXISTS.code()));
  }

  /** Who is told that a topic exists must be able to find it. */
  @Test
  void refusalThatRestsOnAnUncommittedChangeWaitsForIt() throws Exception {
    Node node = new Node().start();
    node.register();
    boolean known =
        node.client.run(
            () -> {
              node.later(Commands.CREATE_TOPICS, create("new"));
              return node.later(Commands.CREATE_TOPICS, create("new"))
                  .map(refused -> node.heard.topic("new").isPresent());
            });
    assertTrue(known);
  }

  @Test
  void everythingIsThereAfterARestart() throws Exception {
    Node first = new Node().start();
    Registration registration = first.register();
    first.ask(Commands.CREATE_TOPICS, create("a", "b"));
    ClusterImage before = first.image();
    first.stop();

    Node second = new Node().start();
    ClusterImage after = second.image();
    assertEquals(before.clusterId(), after.clusterId());
    assertEquals(before.topicsByName(), after.topicsByName());
    assertEquals(before.brokers(), after.brokers());
    assertEquals(registration.brokerId(), second.register().brokerId());
    assertEquals(registration.brokerId(), second.image().controllerId());
  }

  @Test
  void producerIdsAreUniqueOverRestarts() throws Exception {
    Set<Long> ids = new HashSet<>();
    for (int run = 0; run < 3; run++) {
      Node node = new Node().start();
      int brokerId = node.register().brokerId();
      await(node.vertx.deployVerticle(new ProducerIdVerticle(node.bus, brokerId)));
      for (int i = 0; i < 1_500; i++) {
        long id = node.nextProducerId();
        assertTrue(ids.add(id), "id " + id + " in run " + run);
      }
      node.stop();
    }
  }

  @Test
  void firstProducerAfterTheFirstMirrorGetsAHighId() throws Exception {
    Node node = new Node().start();
    await(node.vertx.deployVerticle(new ProducerIdVerticle(node.bus, node.register().brokerId())));
    assertTrue(node.nextProducerId() < ProducerIds.FIRST_HIGH_ID);

    node.ask(
        Commands.ALTER_MIRROR,
        new AlterMirrorRequest().name("old").source("127.0.0.1:9").sourceClusterId("other"));
    long id = node.nextProducerId();
    assertTrue(id >= ProducerIds.FIRST_HIGH_ID, "id " + id);
  }

  @Test
  void refusedRequestFailsWithItsError() throws Exception {
    Node node = new Node().start();
    ApiException refused =
        assertThrows(
            ApiException.class,
            () ->
                node.ask(
                    Commands.ALLOCATE_PRODUCER_IDS, new AllocateProducerIdsRequest().brokerId(5)));
    assertEquals(ErrorCode.BROKER_ID_NOT_REGISTERED, refused.errorCode());
  }

  @Test
  void damagedLogStopsTheStartWithOneSentence() throws Exception {
    Node first = new Node().start();
    first.register();
    first.stop();
    Path file = directory.resolve("00000000000000000000.entries");
    byte[] bytes = Files.readAllBytes(file);
    bytes[20] ^= 1;
    Files.write(file, bytes);
    LogDamagedException refused = assertThrows(LogDamagedException.class, () -> new Node().start());
    assertTrue(refused.getMessage().contains(file.toString()), refused.getMessage());
  }
}
