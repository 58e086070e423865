package io.gofka.metadata.node;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.metadata.command.AskToStop;
import io.gofka.metadata.command.AskToStop.Answer;
import io.gofka.metadata.command.AskToStop.Kind;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.decision.StopRules;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Lets those who are about to stop this node wait until that harms nobody: it asks the active
 * controller again and again. Shell of {@link StopWait}, on the control loop.
 */
public final class BeforeStopVerticle extends BusVerticle {
  private static final Logger LOG = Loggers.of(BeforeStopVerticle.class);

  /** Time between two questions. */
  static final long INTERVAL_MS = 1_000;

  /** Time for one answer of the active controller. */
  private static final int ANSWER_MS = 2_000;

  /** Limit of waiting requests. */
  static final int MAX_WAITING = 100;

  private final String nodeId;
  private final Clock clock;
  private final Requests forPermit = new Requests(Kind.PERMIT);
  private final Requests forAdvice = new Requests(Kind.ADVICE);
  private final LastAdvice advice = new LastAdvice();

  public BeforeStopVerticle(Bus bus, String nodeId, Clock clock) {
    super(bus);
    this.nodeId = nodeId;
    this.clock = clock;
  }

  @Override
  public Future<?> start() {
    return handlers
        .serve(CommandAddresses.BEFORE_STOP, this::await)
        .compose(next -> handlers.serve(CommandAddresses.STOP_HARM, _ -> harm()))
        .compose(next -> handlers.serve(CommandAddresses.STOPPING, stopping -> onStopping()));
  }

  @Override
  public Future<?> stop() {
    forPermit.letGo(); // It stops already.
    forAdvice.letGo();
    return super.stop();
  }

  private Future<Answer> await(AskToStop.Await request) {
    if (request.kind() == Kind.PERMIT) {
      return forPermit.await(request.maxWaitMs());
    }
    long deadlineMs = clock.nowMs() + request.maxWaitMs();
    // Also after a refusal: Kubernetes stops the node whatever the answer is.
    return forAdvice
        .await(request.maxWaitMs())
        .andThen(answered -> advice.onAnswered(deadlineMs, clock.nowMs()));
  }

  private Future<String> harm() {
    return bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .map(image -> StopRules.harm(image, nodeId));
  }

  private Future<Answer> onStopping() {
    long leftMs = advice.timeLeftMs(clock.nowMs());
    return leftMs > 0 ? forPermit.await(leftMs) : Future.succeededFuture(Answer.GO);
  }

  /** The requests of one kind. Each has its own limit, so that those for advice crowd out none. */
  private final class Requests {
    private final Kind kind;
    private final Level level;
    private final Set<Promise<Answer>> waiting = new HashSet<>();
    private StopWait wait;
    private Answer last = new Answer("the active controller has not answered yet");

    Requests(Kind kind) {
      this.kind = kind;
      this.level = kind == Kind.PERMIT ? Level.INFO : Level.DEBUG;
    }

    void letGo() {
      List.copyOf(waiting).forEach(one -> one.tryComplete(Answer.GO));
    }

    private Future<Answer> await(long maxWaitMs) {
      if (waiting.size() >= MAX_WAITING) {
        return Future.failedFuture(
            new ApiException(
                ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                MAX_WAITING + " requests already wait until this node may stop"));
      }
      Promise<Answer> answer = Promise.promise();
      boolean first = waiting.isEmpty();
      waiting.add(answer);
      long timer = vertx.setTimer(Math.max(1, maxWaitMs), over -> answer.tryComplete(last));
      if (first) {
        wait = new StopWait();
        ask(wait);
      }
      return answer
          .future()
          .onComplete(
              done -> {
                vertx.cancelTimer(timer);
                waiting.remove(answer);
              });
    }

    private void ask(StopWait current) {
      long askedMs = clock.nowMs();
      ForwardingVerticle.ask(
              bus,
              new CommandRequest<>(
                  Commands.ASK_TO_STOP,
                  new AskToStop(nodeId, kind),
                  Principal.ANONYMOUS,
                  ANSWER_MS))
          .map(current::onAnswer)
          .otherwise(cause -> current.onFailure(cause.getMessage(), askedMs, clock.nowMs()))
          .onSuccess(answer -> onAnswer(current, answer));
    }

    private void onAnswer(StopWait current, Answer answer) {
      if (current != wait || waiting.isEmpty()) {
        return;
      }
      if (answer.mayStop()) {
        LOG.atLevel(level).log("This node may stop now");
        List.copyOf(waiting).forEach(one -> one.tryComplete(answer));
        return;
      }
      if (!answer.equals(last)) {
        LOG.info("This node should not stop yet: {}", answer.obstacle());
      }
      last = answer;
      vertx.setTimer(
          INTERVAL_MS,
          due -> {
            if (current == wait && !waiting.isEmpty()) {
              ask(current);
            }
          });
    }
  }
}
