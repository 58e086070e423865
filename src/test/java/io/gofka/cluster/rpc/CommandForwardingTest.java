package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Principal;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.metadata.raft.core.RaftMessage;
import io.gofka.protocol.message.AllocateProducerIdsRequest;
import io.gofka.protocol.message.AllocateProducerIdsResponse;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.system.process.Await;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

@InCi
class CommandForwardingTest {
  private static final AllocateProducerIdsRequest ASKED =
      new AllocateProducerIdsRequest().brokerId(3);
  private static final Principal ALICE = new Principal("User", "alice");

  @Test
  void aCommandIsAnsweredByTheActiveController() {
    try (TalkingNode a = new TalkingNode("a", "one");
        TalkingNode b = new TalkingNode("b", "one")) {
      BlockingQueue<CommandRequest<?, ?>> commands = new LinkedBlockingQueue<>();
      b.serve(
          CommandAddresses.CONTROLLER_COMMAND,
          command -> {
            commands.add(command);
            return Future.succeededFuture(done(42));
          });
      a.knows(b);
      a.sees(1, b);
      assertEquals(done(42), forward(a, Hang.NEVER_MS));
      CommandRequest<?, ?> command = TalkingNode.next(commands);
      assertEquals(Commands.ALLOCATE_PRODUCER_IDS, command.command());
      assertEquals(ASKED, command.asked());
      assertEquals(ALICE, command.principal());
      assertTrue(command.timeoutMs() > 0 && command.timeoutMs() <= Hang.NEVER_MS);
    }
  }

  @Test
  void aRefusalComesBackWithItsCode() {
    try (TalkingNode a = new TalkingNode("a", "one");
        TalkingNode b = new TalkingNode("b", "one")) {
      b.serve(
          CommandAddresses.CONTROLLER_COMMAND,
          command ->
              Future.failedFuture(
                  new ApiException(ErrorCode.TOPIC_ALREADY_EXISTS, "there is one")));
      a.knows(b);
      a.sees(1, b);
      ApiException refused = assertThrows(ApiException.class, () -> forward(a, Hang.NEVER_MS));
      assertEquals(ErrorCode.TOPIC_ALREADY_EXISTS, refused.errorCode());
      assertEquals("there is one", refused.getMessage());
    }
  }

  @Test
  void aCommandThatWasNotDoneForSureIsTriedAgainAtTheNextController() {
    try (TalkingNode a = new TalkingNode("a", "one");
        TalkingNode b = new TalkingNode("b", "one");
        TalkingNode c = new TalkingNode("c", "one")) {
      bringsCommands(a);
      a.knows(b, c);
      a.sees(1, b);
      b.serve(
          CommandAddresses.CONTROLLER_COMMAND,
          command -> {
            a.vertx.runOnContext(v -> a.sees(2, c.nodeId));
            return Future.failedFuture(new ApiException(ErrorCode.NOT_CONTROLLER, "not me"));
          });
      c.serve(CommandAddresses.CONTROLLER_COMMAND, command -> Future.succeededFuture(done(7)));
      assertEquals(done(7), ask(a, Hang.NEVER_MS));
    }
  }

  @Test
  void aCommandWhoseFateIsUnknownIsNotSentAgain() {
    AtomicInteger times = new AtomicInteger();
    try (TalkingNode a = new TalkingNode("a", "one")) {
      Promise<Void> taken = Promise.promise();
      bringsCommands(a);
      TalkingNode b = new TalkingNode("b", "one");
      b.serve(
          CommandAddresses.CONTROLLER_COMMAND,
          command -> {
            times.incrementAndGet();
            taken.complete();
            return Promise.<CommandResult<?>>promise().future();
          });
      a.knows(b);
      a.sees(1, b);
      taken.future().onSuccess(v -> b.vertx.close());
      ApiException unknown = assertThrows(ApiException.class, () -> ask(a, Hang.NEVER_MS));
      assertEquals(ErrorCode.REQUEST_TIMED_OUT, unknown.errorCode());
      assertEquals(1, times.get());
    }
  }

  @Test
  void withoutAControllerTheAskerIsToldSoInTime() {
    try (TalkingNode a = new TalkingNode("a", "one")) {
      ApiException refused = assertThrows(ApiException.class, () -> forward(a, 100));
      assertEquals(ErrorCode.NOT_CONTROLLER, refused.errorCode());
    }
  }

  @Test
  void aCommandThatIsNotAnsweredInTimeHasAnUnknownFate() {
    AtomicInteger times = new AtomicInteger();
    try (TalkingNode a = new TalkingNode("a", "one");
        TalkingNode b = new TalkingNode("b", "one")) {
      b.serve(
          CommandAddresses.CONTROLLER_COMMAND,
          command ->
              times.getAndIncrement() == 0
                  ? Future.succeededFuture(done(1))
                  : Promise.<CommandResult<?>>promise().future());
      a.knows(b);
      a.sees(1, b);
      forward(a, Hang.NEVER_MS); // There is a connection now: the next one is sent for sure.
      ApiException unknown = assertThrows(ApiException.class, () -> forward(a, 200));
      assertEquals(ErrorCode.REQUEST_TIMED_OUT, unknown.errorCode());
    }
  }

  /** More than HTTP/2 servers let a client cancel in half a minute before they close it. */
  @Test
  void commandsThatTimeOutEndNoConnection() {
    int timeouts = 600;
    try (TalkingNode broker = new TalkingNode("broker", "one");
        TalkingNode controller = new TalkingNode("controller", "one")) {
      BlockingQueue<Promise<CommandResult<?>>> taken = new LinkedBlockingQueue<>();
      BlockingQueue<BrokerHeartbeat.StreamBroken> ended = new LinkedBlockingQueue<>();
      controller.serve(
          CommandAddresses.CONTROLLER_COMMAND,
          command -> {
            Promise<CommandResult<?>> reply = Promise.promise();
            taken.add(reply);
            return reply.future();
          });
      controller.serve(
          CommandAddresses.BROKER_HEARTBEAT,
          heartbeat -> Future.succeededFuture(new BrokerHeartbeat.Reply(true, false, false)));
      controller.serve(
          CommandAddresses.BROKER_STREAM_BROKEN,
          broken -> {
            ended.add(broken);
            return Future.succeededFuture();
          });
      broker.knows(controller);
      broker.sees(1, controller);
      BrokerHeartbeat heartbeat = new BrokerHeartbeat(3, 17, 99, false, false);
      broker.ask(CommandAddresses.FORWARD_HEARTBEAT, heartbeat);
      Future<CommandResult<?>> patient = later(broker, Hang.NEVER_MS);
      Promise<CommandResult<?>> reply = TalkingNode.next(taken);
      // A command that times out before it is sent does not count.
      for (int i = 0; i < timeouts || taken.size() <= timeouts / 2; i += 100) {
        assertFalse(patient.isComplete(), "the connection has ended");
        List<Future<CommandResult<?>>> impatient = new ArrayList<>();
        for (int j = 0; j < 100; j++) {
          impatient.add(later(broker, 100));
        }
        TalkingNode.await(Future.join(impatient).otherwiseEmpty());
      }

      reply.complete(done(42));
      assertEquals(done(42), TalkingNode.await(patient));
      broker.ask(CommandAddresses.FORWARD_HEARTBEAT, heartbeat);
      assertEquals(List.of(), List.copyOf(ended));
    }
  }

  /** Commands have a connection of their own: that there is none says nothing of the controller. */
  @Test
  void heartbeatsGoOnWhileCommandsDoNotArrive() {
    try (TalkingNode controller = new TalkingNode("controller", "one")) {
      controller.serve(
          CommandAddresses.BROKER_HEARTBEAT,
          heartbeat -> Future.succeededFuture(new BrokerHeartbeat.Reply(true, false, false)));
      Detour way = behindDetour(controller);
      controller.sees(1, controller);
      RpcSettings settings = TalkingNode.following(List.of(way.address()));
      try (TalkingNode broker =
          new TalkingNode(
              "broker",
              "one",
              settings,
              node ->
                  node.serve(CommandAddresses.METADATA_FEED, fed -> Future.succeededFuture(0L)))) {
        BrokerHeartbeat heartbeat = new BrokerHeartbeat(3, 17, 99, false, false);
        Await.until("the broker finds the controller", () -> isAnswered(broker, heartbeat));
        way.takeNoMore();
        assertThrows(ApiException.class, () -> forward(broker, 300));
        assertTrue(isAnswered(broker, heartbeat));
      }
    }
  }

  /** Any broker may be asked something once, and leave the cluster for good. */
  @Test
  void nodeThatNothingIsAskedOfIsNotLookedForWhenItIsGone() {
    try (TalkingNode asked = new TalkingNode("asked", "one");
        TalkingNode peer = new TalkingNode("peer", "one");
        TalkingNode node = new TalkingNode("node", "one")) {
      asked.serve(CommandAddresses.CONTROLLER_COMMAND, command -> Future.succeededFuture(done(42)));
      Detour toAsked = behindDetour(asked);
      Detour toPeer = behindDetour(peer);
      node.knows(asked, peer);
      node.sees(1, asked);
      forward(node, Hang.NEVER_MS);
      node.send(peer, new RaftMessage.TransferNow(1));
      TalkingNode.next(peer.received);

      for (Detour way : List.of(toAsked, toPeer)) {
        way.takeNoMore();
        way.breakAll();
      }
      Await.until("the peer is looked for again and again", () -> toPeer.refused() >= 5);
      assertEquals(0, toAsked.refused());
    }
  }

  private static Detour behindDetour(TalkingNode node) {
    HostPort itself = node.address();
    Detour way = new Detour(node.vertx, () -> itself);
    node.isReachedAt(way.address());
    return way;
  }

  private static boolean isAnswered(TalkingNode broker, BrokerHeartbeat heartbeat) {
    try {
      broker.ask(CommandAddresses.FORWARD_HEARTBEAT, heartbeat);
      return true;
    } catch (ApiException unanswered) {
      return false;
    }
  }

  private static CommandRequest<?, ?> request(int timeoutMs) {
    return new CommandRequest<>(Commands.ALLOCATE_PRODUCER_IDS, ASKED, ALICE, timeoutMs);
  }

  private static CommandResult<?> done(long metadataOffset) {
    return new CommandResult<>(
        new AllocateProducerIdsResponse().producerIdStart(5_000).producerIdLen(1_000),
        metadataOffset);
  }

  private static Future<CommandResult<?>> later(TalkingNode from, int timeoutMs) {
    return from.later(() -> from.bus.request(CommandAddresses.FORWARD_COMMAND, request(timeoutMs)));
  }

  /** Sends a command once. */
  private static CommandResult<?> forward(TalkingNode from, int timeoutMs) {
    return from.ask(CommandAddresses.FORWARD_COMMAND, request(timeoutMs));
  }

  /** This node has what tries commands again, and shows at once what they have done. */
  private static void bringsCommands(TalkingNode node) {
    node.serve(
        CommandAddresses.METADATA_AWAIT, awaited -> Future.succeededFuture(ClusterImage.EMPTY));
    node.deploy(new ForwardingVerticle(node.bus));
  }

  /** Sends a command until it is certain that it was done, or may have been. */
  private static CommandResult<?> ask(TalkingNode from, int timeoutMs) {
    return from.ask(CommandAddresses.ASK_CONTROLLER, request(timeoutMs));
  }
}
