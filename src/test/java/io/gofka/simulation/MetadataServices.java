package io.gofka.simulation;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.metadata.command.ActiveControllerFound;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.metadata.node.MetadataVerticle;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.Function;

/**
 * What every process of a cluster has of metadata in one life: its image, and the way of commands
 * to the active controller.
 */
final class MetadataServices {
  private final MetadataWorkload workload;
  private final SimulatedProcess process;
  private final SimulatedBus bus;
  private final SimulatedLoop loop;
  private ClusterImage image = ClusterImage.EMPTY;
  private String leader = "";
  private long leaderTerm = -1;

  MetadataServices(MetadataWorkload workload, SimulatedProcess process) {
    this.workload = workload;
    this.process = process;
    this.bus = new SimulatedBus(process);
    this.loop = new SimulatedLoop(process, workload.leastPeriodMs());
  }

  SimulatedBus bus() {
    return bus;
  }

  SimulatedLoop loop() {
    return loop;
  }

  /** Of the image that whoever asks now is shown. */
  long currentOffset() {
    return currentImage().metadataOffset();
  }

  ClusterImage currentImage() {
    return bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()).result();
  }

  /** As this process was last told. */
  ClusterImage image() {
    return image;
  }

  void start() {
    bus.listen(
        ImageAddresses.METADATA_CHANGED,
        change -> {
          workload.agreed().checkImage(process.name(), image, change.image());
          image = change.image();
        });
    bus.serve(CommandAddresses.FORWARD_COMMAND, this::forward);
    loop.start(new MetadataVerticle(bus));
    loop.start(new ForwardingVerticle(bus, process));
  }

  /** Somebody says who leads. */
  void learnLeader(long term, String name) {
    if (term > leaderTerm || (term == leaderTerm && leader.isEmpty())) {
      leaderTerm = term;
      leader = name;
      if (!name.isEmpty()) {
        bus.announce(CommandAddresses.ACTIVE_CONTROLLER_FOUND, new ActiveControllerFound(name));
      }
    }
  }

  /** It doesn't answer, or says that it doesn't lead. */
  void forgetLeader(String name) {
    if (leader.equals(name)) {
      leader = "";
    }
  }

  /** As far as is known here. */
  Optional<SimulatedNode> leader() {
    return leader.isEmpty() ? Optional.empty() : Optional.of(workload.cluster().node(leader));
  }

  String leaderName() {
    return leader;
  }

  long leaderTerm() {
    return leaderTerm;
  }

  /** Asks somebody who says that he leads for an answer to something. */
  <R> Future<R> askLeader(Function<SimulatedBus, Future<R>> what, long timeoutMs) {
    SimulatedNode asked = leader().orElse(null);
    if (asked == null || asked == process) {
      return Future.failedFuture(
          new ApiException(ErrorCode.NOT_CONTROLLER, "no active controller is known"));
    }
    return workload
        .calls()
        .ask(process, asked, () -> what.apply(SimulatedController.of(asked).bus()), timeoutMs)
        .recover(
            cause -> {
              if (isElsewhere(cause)) {
                forgetLeader(asked.name());
                return Future.failedFuture(
                    new ApiException(ErrorCode.NOT_CONTROLLER, cause.getMessage()));
              }
              return Future.failedFuture(cause);
            });
  }

  private static boolean isElsewhere(Throwable cause) {
    return cause instanceof Calls.Refused
        || (cause instanceof ApiException refused
            && (refused.errorCode() == ErrorCode.NOT_CONTROLLER
                || refused.errorCode() == ErrorCode.COORDINATOR_NOT_AVAILABLE));
  }

  private Future<CommandResult<?>> forward(CommandRequest<?, ?> request) {
    if (workload.losesAnswer()) {
      return send(request)
          .transform(
              lost ->
                  Future.failedFuture(new ApiException(ErrorCode.REQUEST_TIMED_OUT, "no answer")));
    }
    return workload.holdsBack() ? sendLate(request) : send(request);
  }

  /** As bytes: neither side sees what the other one does to its messages afterwards. */
  private <Q, R> Future<CommandResult<?>> send(CommandRequest<Q, R> request) {
    Command<Q, R> command = request.command();
    short version = command.versions().max();
    ByteBuf bytes = command.encode(request.asked(), version);
    return askLeader(
            there ->
                there.request(
                    CommandAddresses.CONTROLLER_COMMAND,
                    new CommandRequest<>(
                        command,
                        command.decode(bytes, version),
                        request.principal(),
                        request.timeoutMs())),
            request.timeoutMs())
        .map(
            result -> {
              @SuppressWarnings("unchecked") // A command is answered with what its type says.
              R reply = (R) result.reply();
              return new CommandResult<>(
                  command.decodeReply(command.encodeReply(reply, version), version),
                  result.metadataOffset());
            });
  }

  /** It stands in some buffer until after whoever waits for it has given up. */
  private Future<CommandResult<?>> sendLate(CommandRequest<?, ?> command) {
    Promise<CommandResult<?>> answer = Promise.promise();
    process.afterMs(
        command.timeoutMs(),
        () -> answer.tryFail(new ApiException(ErrorCode.REQUEST_TIMED_OUT, "it isn't sent")));
    process.afterMs(
        process.world().between(1, 10 * workload.sessionTimeoutMs()),
        () -> send(command).onComplete(answer::tryComplete, answer::tryFail));
    return answer.future();
  }

  /** As somebody does who is connected to this process. */
  @SuppressWarnings("unchecked") // A command is answered with what its type says.
  <Q, R> Future<CommandResult<R>> ask(Command<Q, R> command, Q asked, int timeoutMs) {
    return bus.request(
            CommandAddresses.ASK_CONTROLLER,
            new CommandRequest<>(command, asked, Principal.ANONYMOUS, timeoutMs))
        .map(result -> (CommandResult<R>) result);
  }
}
