package io.gofka.tools.removal;

import io.gofka.client.ConfigResource;
import io.gofka.client.GofkaException;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Failures;
import io.gofka.common.ErrorCode;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.balance.BalanceRun;
import io.gofka.tools.balance.ClusterLoad.Member;
import io.gofka.tools.removal.Refusal.Code;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes the steps of a removal with a client. */
final class ClusterSteps implements Steps {
  private static final long PAUSE_MS = 1_000;

  /** While moves are awaited, the whole cluster is read only after this many pauses. */
  private static final int PAUSES_BETWEEN_PLANS = 10;

  private final Tools tools;
  private final int nodeId;
  private final BalanceRun.Settings settings;
  private final BalanceRun.Listener listener;
  private volatile Optional<BalanceRun> drain = Optional.empty();
  private volatile boolean stopped;

  ClusterSteps(
      Tools tools, int nodeId, BalanceRun.Settings settings, BalanceRun.Listener listener) {
    this.tools = tools;
    this.nodeId = nodeId;
    this.settings = settings;
    this.listener = listener;
  }

  @Override
  public RemovalPlan plan() {
    return RemovalPlanner.plan(await(RemovalSurvey.of(tools, nodeId)));
  }

  @Override
  public Result take(RemovalPlan plan) throws InterruptedException {
    return switch (plan.next()) {
      case CORDON -> cordon();
      case AWAIT_MOVES -> awaitMoves();
      case REMOVE_THROTTLE -> removeThrottle(plan);
      case DRAIN -> drain(plan);
      case REMOVE_VOTE -> removeVote();
      case UNREGISTER_BROKER -> unregisterBroker();
      case UNREGISTER_CONTROLLER -> unregisterController();
    };
  }

  private Result cordon() {
    await(tools.settings().alter(ConfigResource.broker(nodeId), RemovalSurvey.CORDON, List.of()));
    return new Taken();
  }

  @Override
  public void restoreCordon(String directories) {
    Map<String, String> cordon = Map.of(RemovalSurvey.CORDON_KEY, directories);
    await(tools.settings().alter(ConfigResource.broker(nodeId), cordon, List.of()));
  }

  private Result awaitMoves() throws InterruptedException {
    for (int i = 0; i < PAUSES_BETWEEN_PLANS && !stopped; i++) {
      pause();
      if (await(tools.partitions().moving()).isEmpty()) {
        break;
      }
    }
    return new Taken();
  }

  private Result removeThrottle(RemovalPlan plan) {
    List<Integer> brokers = plan.drain().load().brokers().stream().map(Member::id).toList();
    await(tools.throttle().remove(plan.throttled(), brokers));
    return new Taken();
  }

  private Result drain(RemovalPlan plan) throws InterruptedException {
    BalanceRun run = new BalanceRun(tools, settings, listener);
    drain = Optional.of(run);
    if (stopped) {
      run.stop();
    }
    BalanceRun.Outcome outcome = run.carryOut(plan.drain().plan());
    return new Moved(outcome.moved(), outcome.refused(), outcome.stopped());
  }

  private Result removeVote() {
    try {
      return change(
          tools.voters().removeIfMajorityRuns(nodeId).replaceWith(new Taken()),
          ErrorCode.VOTER_NOT_FOUND);
    } catch (GofkaException.Refused refused) {
      if (!has(refused, ErrorCode.INVALID_REQUEST)) {
        throw refused;
      }
      return new Unsafe(
          new Refusal(
              Code.NO_MAJORITY,
              "Controller %s keeps its vote: %s. Start the missing controllers, or remove them first."
                  .formatted(nodeId, refused.getMessage())));
    }
  }

  private Result unregisterBroker() {
    try {
      return change(
          tools.registrations().removeEmptyBroker(nodeId).map(Taken::new),
          ErrorCode.BROKER_ID_NOT_REGISTERED);
    } catch (GofkaException.Refused refused) {
      if (!has(refused, ErrorCode.INVALID_REPLICA_ASSIGNMENT)) {
        throw refused;
      }
      return new Unsafe(
          new Refusal(
              Code.REPLICAS_LEFT,
              "The active controller says that %s. Keep the broker's disks, and try again as a user who may describe all topics."
                  .formatted(refused.getMessage())));
    }
  }

  /** Kafka has the request since 4.4. */
  private Result unregisterController() {
    try {
      return change(
          tools.registrations().removeController(nodeId).replaceWith(new Taken()),
          ErrorCode.CONTROLLER_ID_NOT_REGISTERED);
    } catch (GofkaException.Refused refused) {
      if (has(refused, ErrorCode.UNSUPPORTED_VERSION)
          || (Failures.original(refused) instanceof ClientException failure
              && failure.kind() == ClientException.Kind.UNSUPPORTED)) {
        return new Unsupported(refused.getMessage());
      }
      throw refused;
    }
  }

  /**
   * @param ifNeedless the cluster's answer to a change that was made before
   */
  private static Result change(Uni<Taken> request, ErrorCode ifNeedless) {
    try {
      return await(request);
    } catch (GofkaException.Refused refused) {
      if (has(refused, ifNeedless)) {
        return new Needless();
      }
      throw refused;
    }
  }

  private static boolean has(GofkaException failure, ErrorCode code) {
    return failure.code().equals(Optional.of(code.toString()));
  }

  private static <T> T await(Uni<T> answer) {
    return answer.await().indefinitely();
  }

  @Override
  public void pause() throws InterruptedException {
    Thread.sleep(PAUSE_MS);
  }

  @Override
  public void stop() {
    stopped = true;
    drain.ifPresent(BalanceRun::stop);
  }
}
