package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.common.ApiException;
import io.gofka.common.HostPort;
import io.gofka.common.Principal;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.gofka.metadata.command.BrokerHeartbeat.StreamBroken;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.raft.Hello;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.support.Hang;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Nodes die: that is told once, by the node's name, and isn't an error of this one. */
class BrokenConnectionTest {
  private static final byte[] EMPTY_SETTINGS = {0, 0, 0, 4, 0, 0, 0, 0, 0};

  private final Logger vertx =
      ((LoggerContext) LoggerFactory.getILoggerFactory()).getLogger("io.vertx");

  private final ListAppender<ILoggingEvent> heard = new ListAppender<>();

  @BeforeEach
  void listenToVertx() {
    heard.start();
    vertx.addAppender(heard);
  }

  @AfterEach
  void nothingWasAnError() {
    vertx.detachAppender(heard);
    List<ILoggingEvent> errors =
        heard.list.stream().filter(event -> event.getLevel() == Level.ERROR).toList();
    assertEquals(List.of(), errors);
  }

  @Test
  @SuppressWarnings("try") // The acceptor ends only once its socket is closed.
  void aNodeThatDiesDuringTheGreetingIsNoErrorOfThisOne() throws Exception {
    try (TalkingNode node = new TalkingNode("node", "one");
        ServerSocket dying = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread acceptor = new Thread(() -> die(dying));
      acceptor.start();
      for (int i = 0; i < 50; i++) {
        Hello hello = new Hello(new HostPort("127.0.0.1", dying.getLocalPort()));
        assertThrows(ApiException.class, () -> node.ask(RaftAddresses.HELLO, hello));
      }
      dying.close();
      acceptor.join();
    }
  }

  @Test
  @SuppressWarnings("try") // The node stops before the socket closes.
  void stopDuringAHandshakeLogsNoWarning() throws Exception {
    try (TalkingNode node = new TalkingNode("node", "one");
        ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Hello hello = new Hello(new HostPort("127.0.0.1", silent.getLocalPort()));
      node.later(() -> node.bus.request(RaftAddresses.HELLO, hello));
      silent.setSoTimeout(Hang.LIMIT_MS);
      try (Socket accepted = silent.accept()) {
        accepted.setSoTimeout(Hang.LIMIT_MS);
        assertEquals('P', accepted.getInputStream().read(), "the preface of HTTP/2");
        node.close();
      }
    }

    assertEquals(
        List.of(),
        heard.list.stream()
            .filter(event -> event.getLoggerName().startsWith("io.vertx.core.http"))
            .toList());
  }

  /** Its stream of heartbeats has ended orderly, though one of them was not answered yet. */
  @Test
  void whatANodeThatIsGoneHadAskedIsAnsweredToNobody() {
    try (TalkingNode controller = new TalkingNode("controller", "one")) {
      BlockingQueue<Promise<BrokerHeartbeat.Reply>> heartbeats = new LinkedBlockingQueue<>();
      BlockingQueue<Promise<CommandResult<?>>> commands = new LinkedBlockingQueue<>();
      BlockingQueue<StreamBroken> gone = new LinkedBlockingQueue<>();
      controller.serve(CommandAddresses.BROKER_HEARTBEAT, heartbeat -> kept(heartbeats));
      controller.serve(CommandAddresses.CONTROLLER_COMMAND, command -> kept(commands));
      controller.serve(
          CommandAddresses.BROKER_STREAM_BROKEN,
          broken -> {
            gone.add(broken);
            return Future.succeededFuture();
          });
      Promise<BrokerHeartbeat.Reply> heartbeat;
      Promise<CommandResult<?>> command;
      try (TalkingNode broker = new TalkingNode("broker", "one")) {
        broker.knows(controller);
        broker.sees(1, controller);
        BrokerHeartbeat asked = new BrokerHeartbeat(3, 17, 99, false, false);
        broker.later(() -> broker.bus.request(CommandAddresses.FORWARD_HEARTBEAT, asked));
        heartbeat = TalkingNode.next(heartbeats);
        CommandRequest<?, ?> wanted =
            new CommandRequest<>(
                Commands.CREATE_TOPICS,
                new CreateTopicsRequest(),
                Principal.ANONYMOUS,
                Hang.NEVER_MS);
        broker.later(() -> broker.bus.request(CommandAddresses.FORWARD_COMMAND, wanted));
        command = TalkingNode.next(commands);
      }
      assertEquals(new StreamBroken(3, 17), TalkingNode.next(gone));
      heartbeat.complete(new BrokerHeartbeat.Reply(true, false, false));
      command.complete(new CommandResult<>(new CreateTopicsResponse(), 42));
      controller.knows(); // A round of its loop.
    }
  }

  private static <T> Future<T> kept(BlockingQueue<Promise<T>> promises) {
    Promise<T> made = Promise.promise();
    promises.add(made);
    return made.future();
  }

  private static void die(ServerSocket server) {
    for (int i = 0; !server.isClosed(); i++) {
      try (Socket socket = server.accept()) {
        socket.setSoLinger(true, 0); // Closing resets.
        if (i % 2 == 0) {
          socket.getOutputStream().write(EMPTY_SETTINGS);
        }
      } catch (IOException closed) {
        // By the other side, or for good.
      }
    }
  }
}
