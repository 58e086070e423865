package io.gofka.balancing;

import io.gofka.broker.api.BrokerContext;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.platform.bus.Pool;
import io.gofka.platform.bus.VertxLoop;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.BalanceStepCommand;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;

/**
 * Runs the rounds of a {@link Balancer}, one at a time, and carries out its actions. The balancer
 * decides on a worker thread, because that takes long with many partitions. Confined to one event
 * loop.
 */
final class BalancerShell {
  private static final Logger LOG = Loggers.of(Balancer.class);
  private static final Pool POOL = Pool.ordered("balancer");

  /** From the end of one round to the start of the next. */
  private static final long INTERVAL_MS = 1_000;

  /** Short, because the next round repeats what has failed. */
  private static final int TIMEOUT_MS = 10_000;

  private final BrokerContext broker;
  private final VertxLoop loop;
  private final BrokerQuestions brokers;
  private final Balancer balancer;
  private String lastFailure = "";
  private boolean isClosed;

  BalancerShell(Context context, BrokerContext broker, Optional<RpcSettings> otherNodes) {
    this.broker = broker;
    this.loop = new VertxLoop(context, broker.bus(), Clock.SYSTEM);
    this.brokers = new BrokerQuestions(context, broker, otherNodes);
    this.balancer = new Balancer(broker.brokerId(), loop.nowMs());
  }

  void start() {
    LOG.info("Broker {} now decides for self-balancing", broker.brokerId());
    nextRound();
  }

  private void nextRound() {
    loop.after(INTERVAL_MS, () -> decide(Optional.empty()));
  }

  private void decide(Optional<Readings> readings) {
    ClusterImage image = broker.image().get();
    BrokerConfig config = broker.config().get();
    long nowMs = loop.nowMs();
    loop.work(
        POOL,
        () -> balancer.onRound(image, config, readings, nowMs),
        action -> perform(action, image),
        this::onFailure);
  }

  private void perform(Balancer.Action action, ClusterImage image) {
    if (isClosed) {
      return;
    }
    switch (action) {
      case Balancer.ReadDisks _ ->
          brokers.read().onComplete(read -> decide(Optional.of(read)), this::onFailure);
      case Balancer.Send(BalanceStepCommand step) -> {
        Principal principal = Principal.ofBalancer(broker.brokerId());
        ForwardingVerticle.ask(
                broker.bus(),
                new CommandRequest<>(Commands.BALANCE_STEP, step, principal, TIMEOUT_MS))
            .onComplete(done -> onCarriedOut(step, image), this::onFailure);
      }
      case Balancer.Wait _ -> nextRound();
    }
  }

  private void onCarriedOut(BalanceStepCommand step, ClusterImage image) {
    if (step.warning() && !step.event().isEmpty()) {
      LOG.warn("{}", step.event());
    } else if (!step.event().isEmpty()) {
      LOG.info("{}", step.event());
    }
    step.starts()
        .forEach(it -> log(image, it.topicId(), it.partition(), "moves to", it.replicas()));
    step.endings()
        .forEach(it -> log(image, it.topicId(), it.partition(), "stays on", it.replicas()));
    lastFailure = "";
    nextRound();
  }

  private static void log(
      ClusterImage image, UUID topicId, int partition, String verb, List<Integer> replicas) {
    LOG.info("{} {} {}", image.topicsById().get(topicId).partition(partition), verb, replicas);
  }

  /** A failure is logged when it begins. */
  private void onFailure(Throwable cause) {
    balancer.onFailed();
    if (!isClosed && !cause.toString().equals(lastFailure)) {
      lastFailure = cause.toString();
      if (!(cause instanceof ApiException refused)) {
        LOG.error("A round of self-balancing has failed", cause);
      } else if (refused.errorCode() == ErrorCode.UNSUPPORTED_VERSION) {
        LOG.warn("Self-balancing waits until all nodes are upgraded: {}", refused.getMessage());
      } else {
        LOG.info("Self-balancing decides again: {}", refused.getMessage());
      }
    }
    nextRound();
  }

  /** A step that is on its way may still be carried out. */
  Future<Void> close() {
    isClosed = true;
    return brokers.close().eventually(loop::close);
  }
}
