package io.gofka.cluster.rpc;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cluster.rpc.metadata.Leaders;
import io.gofka.cluster.rpc.proto.CommandReply;
import io.gofka.cluster.rpc.proto.ForwardedCommand;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.Commands;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is known of a request when its connection breaks, or the other node stops. */
@InCi
class NodeConnectionTest {
  private static final RpcSettings SETTINGS = TalkingNode.SETTINGS;

  private static final ForwardedCommand COMMAND =
      ForwardedCommand.newBuilder()
          .setCommand(Commands.CREATE_TOPICS.id())
          .setVersion(Commands.CREATE_TOPICS.versions().max())
          .setAsked(
              Forms.bytes(
                  Commands.CREATE_TOPICS.encode(
                      new CreateTopicsRequest(), Commands.CREATE_TOPICS.versions().max())))
          .setPrincipal(Forms.principal(Principal.ANONYMOUS))
          .build();

  private final BlockingQueue<Promise<CommandResult<?>>> arrived = new LinkedBlockingQueue<>();
  private TalkingNode controller;
  private TalkingNode broker;
  private Detour detour;
  private NodeConnection connection;

  @BeforeEach
  void connect() {
    controller = new TalkingNode("controller", "one");
    controller.serve(
        CommandAddresses.CONTROLLER_COMMAND,
        command -> {
          Promise<CommandResult<?>> reply = Promise.promise();
          arrived.add(reply);
          return reply.future();
        });
    broker = new TalkingNode("broker", "one");
    detour = new Detour(controller.vertx, controller::address);
    Greetings greetings = new Greetings(broker.bus, new Leaders(true));
    connection =
        broker.call(
            () ->
                new NodeDialer(broker.vertx, SETTINGS, greetings, new SplittableRandom(1))
                    .dial(detour.address(), ""));
  }

  @AfterEach
  void close() {
    broker.close();
    controller.close();
  }

  private Future<CommandReply> command() {
    return connection.call(NodeMethods.COMMAND, COMMAND, Hang.NEVER_MS);
  }

  private static Throwable failure(Future<?> failing) throws Exception {
    try {
      failing.toCompletionStage().toCompletableFuture().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      return failed.getCause();
    }
    throw new AssertionError("it has not failed");
  }

  /** The loop hears of the end only after it has written. */
  @Test
  void requestThatABrokenConnectionHasNotTakenMayBeSentAgain() throws Exception {
    Future<CommandReply> reply =
        broker.later(
            () -> {
              detour.resetAll();
              return command();
            });
    assertInstanceOf(NodeConnection.NotSent.class, failure(reply));
    assertEquals(0, arrived.size());
  }

  @Test
  void nobodyKnowsWhatBecameOfARequestThatHasLeft() throws Exception {
    Future<CommandReply> reply = broker.later(this::command);
    Promise<CommandResult<?>> kept = TalkingNode.next(arrived);
    detour.resetAll();
    ApiException unknown = assertInstanceOf(ApiException.class, failure(reply));
    assertEquals(ErrorCode.REQUEST_TIMED_OUT, unknown.errorCode());
    kept.complete(new CommandResult<>(new CreateTopicsResponse(), 1));
  }

  @Test
  void stoppingNodeAnswersAcceptedCommandsAndIsSentNoMore() throws Exception {
    Future<CommandReply> first = broker.later(this::command);
    Promise<CommandResult<?>> firstResult = TalkingNode.next(arrived);
    Future<CommandReply> second = broker.later(this::command);
    Promise<CommandResult<?>> secondResult = TalkingNode.next(arrived);

    Future<Void> stopped = beginStopOfController();

    execute(firstResult, 1);
    assertEquals(1, TalkingNode.await(first).getMetadataOffset());
    assertInstanceOf(NodeConnection.NotSent.class, failure(broker.later(this::command)));
    execute(secondResult, 2);
    assertEquals(2, TalkingNode.await(second).getMetadataOffset());
    TalkingNode.await(stopped);
    assertEquals(0, arrived.size());
  }

  @Test
  void stoppingNodeRefusesACommandThatWasOnItsWay() {
    controller.call(() -> controller.bus.withdraw(CommandAddresses.CONTROLLER_COMMAND));
    detour.pauseClients();
    Future<CommandReply> reply = broker.call(() -> Future.succeededFuture(command()));

    Future<Void> stopped = beginStopOfController();
    detour.resumeClients();

    int errorCode = TalkingNode.await(reply).getRefusal().getErrorCode();
    assertEquals(ErrorCode.NOT_CONTROLLER, ErrorCode.of((short) errorCode));
    TalkingNode.await(stopped);
  }

  /** Returns when the controller's node has announced its stop on the connection. */
  private Future<Void> beginStopOfController() {
    Future<Void> goAway = detour.nextGoAway();
    Future<Void> stopped = controller.stop();
    TalkingNode.await(goAway);
    return stopped;
  }

  private void execute(Promise<CommandResult<?>> result, long metadataOffset) {
    CommandResult<?> done = new CommandResult<>(new CreateTopicsResponse(), metadataOffset);
    controller.controlLoop.runOnContext(v -> result.complete(done));
  }

  @Test
  void bothSidesKnowWhatTheOtherOneSpeaks() {
    assertEquals(Limits.VERSION, connection.version());
    for (Command<?, ?> command : Commands.all()) {
      assertEquals(Optional.of(command.versions()), connection.commandVersions(command.id()));
    }
    assertEquals(Optional.empty(), connection.commandVersions(999));
  }

  @Test
  void commandOfALaterReleaseIsRefused() throws Exception {
    int later = Commands.CREATE_TOPICS.versions().max() + 1;
    assertEquals(
        ErrorCode.UNSUPPORTED_VERSION, refusal(COMMAND.toBuilder().setCommand(999).build()));
    assertEquals(
        ErrorCode.UNSUPPORTED_VERSION, refusal(COMMAND.toBuilder().setVersion(later).build()));
  }

  @Test
  void commandInNobodysNameIsRefused() throws Exception {
    assertEquals(ErrorCode.INVALID_REQUEST, refusal(COMMAND.toBuilder().clearPrincipal().build()));
  }

  /** What the other side refuses the command with, before it asks its controller. */
  private ErrorCode refusal(ForwardedCommand command) throws Exception {
    CommandReply reply =
        connection
            .call(NodeMethods.COMMAND, command, Hang.NEVER_MS)
            .toCompletionStage()
            .toCompletableFuture()
            .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    assertTrue(arrived.isEmpty());
    return ErrorCode.of((short) reply.getRefusal().getErrorCode());
  }
}
