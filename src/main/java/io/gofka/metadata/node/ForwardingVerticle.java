package io.gofka.metadata.node;

import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.metadata.command.AwaitMetadata;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.CommandResult;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Sends this node's commands to the active controller, on this node or another. It replies when
 * this node's image includes the effect: after the reply that a topic was created, this node knows
 * the topic.
 *
 * <p>This is the only place where commands are retried. A command that was certainly not executed
 * is repeated until its timeout, because after a failure there is no active controller for a
 * moment. A command that may have been executed is never sent twice.
 */
public final class ForwardingVerticle extends BusVerticle {
  /** First pause before a retry; it doubles each time. A new active controller ends it early. */
  static final long FIRST_BACKOFF_MS = 10;

  static final long MAX_BACKOFF_MS = 250;

  /** Limit of unanswered commands to another node. */
  static final int MAX_FORWARDED = 512;

  private final Clock clock;

  /** Commands that wait for their next attempt. */
  private final Set<PendingCommand<?, ?>> pausing = new LinkedHashSet<>();

  private int forwarded;

  /** A command that is not answered yet. */
  private static final class PendingCommand<Q, R> {
    private final CommandRequest<Q, R> request;
    private final long deadlineMs;
    private final Promise<CommandResult<R>> answer = Promise.promise();
    private final Backoff backoff = Backoff.withoutJitter(FIRST_BACKOFF_MS, MAX_BACKOFF_MS);
    private long retryTimer;
    private boolean isForwarded;
    private boolean isRefusedHere;
    private String lastRefusal = "no active controller was found";

    PendingCommand(CommandRequest<Q, R> request, long nowMs) {
      this.request = request;
      this.deadlineMs = nowMs + Math.max(1, request.timeoutMs());
    }
  }

  public ForwardingVerticle(Bus bus) {
    this(bus, Clock.SYSTEM);
  }

  public ForwardingVerticle(Bus bus, Clock clock) {
    super(bus);
    this.clock = clock;
  }

  /**
   * Sends a command to the active controller, with the default timeout; see {@link
   * CommandAddresses#ASK_CONTROLLER}.
   */
  public static <Q, R> Future<R> ask(Bus bus, Command<Q, R> command, Q asked, Principal principal) {
    return ask(bus, new CommandRequest<>(command, asked, principal, Command.DEFAULT_TIMEOUT_MS));
  }

  /** The same with the timeout of the request. */
  public static <Q, R> Future<R> ask(Bus bus, CommandRequest<Q, R> request) {
    return bus.request(CommandAddresses.ASK_CONTROLLER, request)
        .map(result -> ForwardingVerticle.<R>typed(result).reply());
  }

  @SuppressWarnings("unchecked") // A command is answered with what its type says.
  private static <R> CommandResult<R> typed(CommandResult<?> result) {
    return (CommandResult<R>) result;
  }

  @Override
  public Future<?> start() {
    return Future.all(
        handlers.serve(
            CommandAddresses.ASK_CONTROLLER, request -> bring(request).map(result -> result)),
        handlers.listen(CommandAddresses.ACTIVE_CONTROLLER_FOUND, found -> tryAllNow()));
  }

  private <Q, R> Future<CommandResult<R>> bring(CommandRequest<Q, R> request) {
    PendingCommand<Q, R> pending = new PendingCommand<>(request, nowMs());
    long timer =
        vertx.setTimer(
            Math.max(1, request.timeoutMs()),
            id ->
                pending.answer.tryFail(
                    new ApiException(
                        ErrorCode.REQUEST_TIMED_OUT,
                        String.format(
                            Locale.ROOT,
                            "not answered within %d ms: %s",
                            request.timeoutMs(),
                            pending.lastRefusal))));
    attempt(pending);
    return pending.answer.future().onComplete(done -> end(pending, timer));
  }

  private void end(PendingCommand<?, ?> pending, long timer) {
    vertx.cancelTimer(timer);
    if (pausing.remove(pending)) {
      vertx.cancelTimer(pending.retryTimer);
    }
    endForwarding(pending);
  }

  /** It is no longer on its way to another node, if it ever was. */
  private void endForwarding(PendingCommand<?, ?> pending) {
    if (pending.isForwarded) {
      pending.isForwarded = false;
      forwarded--;
    }
  }

  private <Q, R> void attempt(PendingCommand<Q, R> pending) {
    bus.request(CommandAddresses.CONTROLLER_COMMAND, pending.request)
        .recover(
            cause -> {
              if (!isElsewhere(cause)) {
                return Future.failedFuture(cause);
              }
              if (((ApiException) cause).errorCode() == ErrorCode.NOT_CONTROLLER) {
                pending.lastRefusal = cause.getMessage();
                pending.isRefusedHere = true;
              }
              return forward(pending);
            })
        .map(ForwardingVerticle::<R>typed)
        .onComplete(
            result -> showHere(pending, result),
            cause -> {
              if (isElsewhere(cause)) {
                tryAgain(pending, cause);
              } else {
                pending.answer.tryFail(cause);
              }
            });
  }

  private Future<CommandResult<?>> forward(PendingCommand<?, ?> pending) {
    long leftMs = pending.deadlineMs - nowMs();
    if (leftMs <= 0) {
      return Future.failedFuture(
          new ApiException(ErrorCode.REQUEST_TIMED_OUT, pending.lastRefusal));
    }
    if (!pending.isForwarded) {
      if (forwarded >= MAX_FORWARDED) {
        return Future.failedFuture(
            new ApiException(
                ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                forwarded
                    + " commands to the active controller are already waiting for an answer"));
      }
      pending.isForwarded = true;
      forwarded++;
    }
    return bus.request(CommandAddresses.FORWARD_COMMAND, pending.request.within((int) leftMs));
  }

  /**
   * Whether the command was not executed, because this node has no controller or not the active
   * one.
   */
  private static boolean isElsewhere(Throwable cause) {
    return cause instanceof ApiException refused
        && (refused.errorCode() == ErrorCode.NOT_CONTROLLER
            || refused.errorCode() == ErrorCode.COORDINATOR_NOT_AVAILABLE);
  }

  private void tryAgain(PendingCommand<?, ?> pending, Throwable refusal) {
    if (pending.answer.future().isComplete()) {
      return;
    }
    if (!pending.isRefusedHere) {
      pending.lastRefusal = refusal.getMessage();
    } // Otherwise this node's controller has given a more specific reason.
    pausing.add(pending);
    pending.retryTimer = vertx.setTimer(pending.backoff.nextMs(), due -> tryNow(pending));
  }

  private void tryNow(PendingCommand<?, ?> pending) {
    if (pausing.remove(pending)) {
      vertx.cancelTimer(pending.retryTimer);
      attempt(pending);
    }
  }

  private void tryAllNow() {
    List.copyOf(pausing).forEach(this::tryNow);
  }

  private <Q, R> void showHere(PendingCommand<Q, R> pending, CommandResult<R> result) {
    endForwarding(pending);
    pending.lastRefusal = "it was executed, but this node's metadata does not include it yet";
    int leftMs = (int) Math.max(1, pending.deadlineMs - nowMs());
    bus.request(CommandAddresses.METADATA_AWAIT, new AwaitMetadata(result.metadataOffset(), leftMs))
        .onComplete(image -> pending.answer.tryComplete(result), pending.answer::tryFail);
  }

  private long nowMs() {
    return clock.nowMs();
  }
}
