package io.gofka.metadata.controller;

import io.gofka.common.ApiException;
import io.gofka.common.Counts;
import io.gofka.common.Loggers;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.controller.BrokerLivenessShell.ControllerAccess;
import io.gofka.metadata.decision.ElectionType;
import io.gofka.metadata.decision.LogElections;
import io.gofka.metadata.decision.MetadataDecisions;
import io.gofka.metadata.decision.Steps;
import io.gofka.metadata.decision.Steps.Step;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.message.ElectByLogsResponse;
import io.gofka.protocol.message.ElectLeadersRequest;
import io.gofka.protocol.message.ElectLeadersResponse;
import io.gofka.protocol.message.ReportReplicasCommand;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.slf4j.Logger;

/** Shell of {@link LogElections}, on the controller's event loop. */
final class LogElectionShell {
  private static final Logger LOG = Loggers.of(LogElectionShell.class);

  /** The waits of {@link LogElections.Moment}. They shrink with a short session timeout. */
  private static final long BRIEF_WAIT_MS = 30_000;

  private static final int BRIEF_WAIT_SESSIONS = 6;
  private static final int BRIEF_WAITS_PER_LONG_WAIT = 10;

  /** How long an operator's request waits for reports, which a new active controller lacks. */
  private static final long REQUEST_WAIT_MS = 3_000;

  private static final long CLEANUP_INTERVAL_MS = 10_000;

  private final ReplicatedLog log;
  private final MetadataStateMachine machine;
  private final MetadataDecisions decisions;
  private final LogElections elections;
  private final ControllerAccess controller;
  private final IntPredicate heard;
  private final long briefWaitMs;
  private Optional<Promise<Void>> reported = Optional.empty();
  private long reportsDueMs;
  private long cleanupDueMs = Long.MIN_VALUE;

  LogElectionShell(
      ReplicatedLog log,
      ControllerSettings settings,
      MetadataStateMachine machine,
      MetadataDecisions decisions,
      ControllerAccess controller,
      IntPredicate heard) {
    this.log = log;
    this.machine = machine;
    this.decisions = decisions;
    this.elections = decisions.logElections();
    this.controller = controller;
    this.heard = heard;
    this.briefWaitMs =
        Math.min(BRIEF_WAIT_MS / BRIEF_WAIT_SESSIONS, settings.sessionTimeoutMs())
            * BRIEF_WAIT_SESSIONS;
  }

  Future<CommandResult<Void>> onReport(ReportReplicasCommand command) {
    return controller
        .perform(
            (image, index) -> {
              var decision = elections.onReport(image, command, moment());
              return Step.last(decision.records(), decision.reply());
            })
        .map(
            result -> {
              logElections(result.reply());
              result.reply().rethrowBug(); // The bus logs the bug.
              return new CommandResult<>(null, result.metadataOffset());
            });
  }

  private static void logElections(LogElections.Results results) {
    if (!results.complete().isEmpty()) {
      LOG.info(
          "A complete log leads {} after a crash, such as {}",
          Counts.of(results.complete().size(), "partition"),
          results.complete().getFirst());
    }
    if (!results.doubtful().isEmpty()) {
      LOG.warn(
          "The best available log leads {} without an in-sync replica, such as {}. Replicas set aside any records that this log lacks",
          Counts.of(results.doubtful().size(), "partition"),
          results.doubtful().getFirst());
    }
  }

  Future<CommandResult<ElectByLogsResponse>> elect(ElectByLogsRequest request) {
    return onceReported()
        .compose(ready -> controller.perform(elections.elect(request, moment())))
        .onSuccess(
            result -> {
              if (!request.validateOnly() && result.reply().electedCount() > 0) {
                LOG.warn(
                    "On request, the leaders of {} were elected without the brokers {}",
                    Counts.of(result.reply().electedCount(), "partition"),
                    request.withoutBrokers());
              }
            });
  }

  Future<CommandResult<ElectLeadersResponse>> elect(ElectLeadersRequest request) {
    Steps<ElectLeadersResponse> steps = decisions.steps(Commands.ELECT_LEADERS, request);
    return ElectionType.of(request.electionType()) == ElectionType.PREFERRED
        ? controller.perform(steps)
        : onceReported().compose(ready -> controller.perform(steps));
  }

  private Future<Void> onceReported() {
    if (reported.isEmpty() && elections.lacksReports(machine.decided())) {
      reported = Optional.of(Promise.promise());
      reportsDueMs = log.nowMs() + REQUEST_WAIT_MS;
    }
    return reported.map(Promise::future).orElse(Future.succeededFuture());
  }

  /** Fails the elections that wait for reports; they have changed nothing yet. */
  void refuseWaiting(ApiException refusal) {
    Optional<Promise<Void>> waiting = reported;
    reported = Optional.empty();
    waiting.ifPresent(reports -> reports.fail(refusal));
  }

  void onLeadershipChanged() {
    elections.reports().clear();
  }

  void onTick() {
    if (reported.isPresent()
        && (log.nowMs() >= reportsDueMs || !elections.lacksReports(machine.decided()))) {
      Promise<Void> waiting = reported.get();
      reported = Optional.empty();
      waiting.complete();
    }
    if (log.nowMs() >= cleanupDueMs) {
      cleanupDueMs = log.nowMs() + CLEANUP_INTERVAL_MS;
      elections.reports().retainLeaderless(machine.decided());
    }
  }

  private LogElections.Moment moment() {
    return new LogElections.Moment(
        log.nowMs(),
        heard,
        briefWaitMs / BRIEF_WAIT_SESSIONS,
        briefWaitMs,
        BRIEF_WAITS_PER_LONG_WAIT * briefWaitMs);
  }
}
