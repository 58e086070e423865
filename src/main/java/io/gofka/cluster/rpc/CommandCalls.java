package io.gofka.cluster.rpc;

import io.gofka.cluster.rpc.metadata.Leaders;
import io.gofka.cluster.rpc.metadata.Leaders.Known;
import io.gofka.cluster.rpc.proto.CommandReply;
import io.gofka.cluster.rpc.proto.ForwardedCommand;
import io.gofka.cluster.rpc.proto.Refusal;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.Commands;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.Locale;

/**
 * Sends commands to the active controller's node, each once, and answers commands that other nodes
 * send to this one. {@link io.gofka.metadata.node.ForwardingVerticle} decides about retries.
 * Therefore a command that was certainly not executed fails with NOT_CONTROLLER, and no other
 * failure has this code.
 */
final class CommandCalls {
  private final Bus bus;
  private final Leaders leaders;
  private final NodeLinks links;
  private final NodeServer server;
  private final String selfNodeId;

  CommandCalls(Bus bus, Leaders leaders, NodeLinks links, NodeServer server, String selfNodeId) {
    this.bus = bus;
    this.leaders = leaders;
    this.links = links;
    this.server = server;
    this.selfNodeId = selfNodeId;
  }

  /** See {@link CommandAddresses#FORWARD_COMMAND}. */
  Future<CommandResult<?>> send(CommandRequest<?, ?> request) {
    long deadlineMs = nowMs() + request.timeoutMs();
    Known leader = leaders.current();
    if (leader.nodeId().equals(selfNodeId)) {
      return notDone("this node is just becoming the active controller");
    }
    if (leader.address().isEmpty()) {
      return notDone("no active controller is known");
    }
    PeerLink link = links.link(leader.nodeId(), leader.address().get());
    Promise<CommandResult<?>> answer = Promise.promise();
    link.commandConnection()
        .onComplete(
            connection -> send(request, leader, connection, deadlineMs).onComplete(answer),
            failed -> {
              if (!link.isConnected()) { // While heartbeats get through, it is still the leader.
                leaders.doubt(leader.nodeId());
              }
              notDone(String.valueOf(failed.getMessage())).onComplete(answer);
            });
    return answer.future();
  }

  private <Q, R> Future<CommandResult<?>> send(
      CommandRequest<Q, R> request, Known leader, NodeConnection connection, long deadlineMs) {
    long leftMs = deadlineMs - nowMs();
    if (leftMs <= 0) {
      return notDone("it took too long to reach " + leader.nodeId());
    }
    short version;
    ForwardedCommand form;
    try {
      version = version(request.command(), leader, connection);
      form =
          ForwardedCommand.newBuilder()
              .setCommand(request.command().id())
              .setVersion(version)
              .setAsked(Forms.bytes(request.command().encode(request.asked(), version)))
              .setPrincipal(Forms.principal(request.principal()))
              .setTimeoutMs((int) leftMs)
              .build();
    } catch (RuntimeException notSent) {
      return Future.failedFuture(notSent);
    }
    return connection
        .call(NodeMethods.COMMAND, form, leftMs)
        .compose(
            reply ->
                reply.hasRefusal()
                    ? refused(leader, reply.getRefusal())
                    : Future.succeededFuture(
                        new CommandResult<>(
                            request.command().decodeReply(Forms.bytes(reply.getReply()), version),
                            reply.getMetadataOffset())),
            failed ->
                failed instanceof NodeConnection.NotSent
                    ? notDone(failed.getMessage())
                    : Future.failedFuture(failed));
  }

  /**
   * The latest version that both nodes know.
   *
   * @throws ApiException UNSUPPORTED_VERSION when there is none
   */
  private static short version(Command<?, ?> command, Known leader, NodeConnection connection) {
    return connection
        .commandVersions(command.id())
        .flatMap(command::versionWith)
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    String.format(
                        Locale.ROOT,
                        "the active controller, node %s, runs a release that has no version of %s"
                            + " in common with this node",
                        leader.nodeId(),
                        command)));
  }

  private Future<CommandResult<?>> refused(Known leader, Refusal refusal) {
    ApiException error = Refusals.read(refusal);
    if (error.errorCode() == ErrorCode.NOT_CONTROLLER) {
      leaders.doubt(leader.nodeId());
      Refusals.learn(leaders, leader.nodeId(), refusal);
    }
    return Future.failedFuture(error);
  }

  private static Future<CommandResult<?>> notDone(String why) {
    return Future.failedFuture(new ApiException(ErrorCode.NOT_CONTROLLER, why));
  }

  /** A command has come from another node. */
  void onCommand(GrpcServerRequest<ForwardedCommand, CommandReply> stream) {
    Promise<Void> over = Promise.promise();
    IncomingCall<ForwardedCommand, CommandReply> call =
        new IncomingCall<>(server, stream, () -> over.complete());
    server.delayClose(stream, over.future().compose(ended -> call.written()));
    stream.handler(
        form ->
            Future.succeededFuture(form)
                .compose(this::answer)
                .onComplete(
                    call::end,
                    failed ->
                        call.end(
                            CommandReply.newBuilder()
                                .setRefusal(Refusals.of(leaders, selfNodeId, failed))
                                .build())));
  }

  private Future<CommandReply> answer(ForwardedCommand form) {
    Command<?, ?> command =
        Commands.of(form.getCommand())
            .orElseThrow(
                () ->
                    new ApiException(
                        ErrorCode.UNSUPPORTED_VERSION,
                        "node " + selfNodeId + " doesn't know command " + form.getCommand()));
    return answer(command, form);
  }

  private <Q, R> Future<CommandReply> answer(Command<Q, R> command, ForwardedCommand form) {
    short version = (short) form.getVersion();
    Q asked = command.decode(Forms.bytes(form.getAsked()), version);
    Principal principal = principal(form);
    return bus.request(
            CommandAddresses.CONTROLLER_COMMAND,
            new CommandRequest<>(command, asked, principal, Math.max(0, form.getTimeoutMs())))
        .map(
            result -> {
              @SuppressWarnings("unchecked") // A command is answered with what its type says.
              R reply = (R) result.reply();
              return CommandReply.newBuilder()
                  .setReply(Forms.bytes(command.encodeReply(reply, version)))
                  .setMetadataOffset(result.metadataOffset())
                  .build();
            });
  }

  private static Principal principal(ForwardedCommand form) {
    try {
      return Forms.principal(form.getPrincipal());
    } catch (IllegalArgumentException none) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, none.getMessage());
    }
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }
}
