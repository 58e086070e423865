package io.gofka.node;

import static io.gofka.support.Hang.await;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.cli.CommandLineCalls;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.ControllerIdNotRegisteredException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** UnregisterController for a controller that is no voter. */
@InLongRuns
class UnregisteredControllerTest {
  private final int voterPort = Ports.free();
  private final TestNode voter = node(1, voterPort).with("server.roles", "broker, controller");
  private final TestNode observer = node(2, Ports.free());

  private TestNode node(int id, int port) {
    return TestNode.inMemory()
        .with("server.id", id)
        .with("server.node_id", "n" + id)
        .with("server.address", "127.0.0.1")
        .with("server.port", port)
        .with("server.cluster.peers", "n1=127.0.0.1:" + voterPort)
        .with("kafka.controller.listener.names", "CONTROLLER")
        .with("kafka.listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0")
        .with("kraft.timeout", Hang.NEVER_MS + "ms");
  }

  @AfterEach
  void close() {
    observer.close();
    voter.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"controller", "broker, controller"})
  void controllerRegistersAgainAsLongAsItRuns(String roles) throws Exception {
    if (roles.equals("controller")) {
      observer.with("kafka.listeners", "CONTROLLER://127.0.0.1:0");
    }
    TestNode.startAll(List.of(voter, observer.with("server.roles", roles)));
    Admin admin = voter.admin();
    Await.until(
        "controller 2 has registered its port",
        () -> controllers().get(2).endpoints().get(0).port() > 0);
    ControllerImage registered = controllers().get(2);

    for (int round = 0; round < 2; round++) {
      get(admin.unregisterController(2).all());
      Await.until("controller 2 is registered again", () -> controllers().containsKey(2));
      assertEquals(registered, controllers().get(2));
    }

    observer.stop();
    get(admin.unregisterController(2).all());
    assertEquals(Set.of(1), controllers().keySet());
    var refused =
        assertThrows(ExecutionException.class, () -> get(admin.unregisterController(2).all()));
    assertInstanceOf(ControllerIdNotRegisteredException.class, refused.getCause());
  }

  @Test
  void removedControllerStaysUnregisteredUntilItGetsAVoteAgain() throws Exception {
    observer.with("kafka.listeners", "CONTROLLER://127.0.0.1:0");
    TestNode.startAll(List.of(voter, observer.with("server.roles", "controller")));
    gofka("add-controller", "2");
    gofka("remove", "2", "--yes");
    get(voter.admin().createTopics(List.of(new NewTopic("later", 1, (short) 1))).all());
    var current = new ImageAddresses.CurrentImage();
    Await.until(
        "the removed controller has a later change",
        () ->
            await(observer.running().bus().request(ImageAddresses.METADATA_IMAGE, current))
                .topic("later")
                .isPresent());
    assertEquals(Set.of(1), controllers().keySet());

    gofka("add-controller", "2");
    Await.until("controller 2 is registered again", () -> controllers().containsKey(2));
  }

  private void gofka(String... subcommand) {
    List<String> words = new ArrayList<>(List.of("cluster", "--bootstrap", voter.address()));
    words.addAll(List.of(subcommand));
    CommandLineCalls command = new CommandLineCalls();
    assertEquals(0, command.run(words), command.err::toString);
  }

  private Map<Integer, ControllerImage> controllers() throws Exception {
    var current = new ImageAddresses.CurrentImage();
    return await(voter.running().bus().request(ImageAddresses.METADATA_IMAGE, current))
        .controllers();
  }
}
