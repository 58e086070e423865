package io.gofka.metadata.raft.shell;

import io.gofka.common.Clock;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.metadata.raft.Hello;
import io.gofka.metadata.raft.formation.Formation;
import io.gofka.metadata.raft.formation.FormationEffect;
import io.gofka.metadata.raft.formation.FormationEffect.AskAll;
import io.gofka.metadata.raft.formation.FormationEffect.AskPromise;
import io.gofka.metadata.raft.formation.FormationEffect.Form;
import io.gofka.metadata.raft.formation.FormationEffect.Join;
import io.gofka.metadata.raft.formation.FormationEffect.Waits;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Shell of {@link Formation}: timer, and questions to other nodes. Belongs to {@link
 * FormationVerticle}, which stores the decision.
 */
final class FormationShell {
  private static final Logger LOG = Loggers.of(FormationShell.class);

  private final Vertx vertx;
  private final Bus bus;
  private final Clock clock;
  private final String selfNodeId;
  private final Formation formation;
  private final Consumer<AskPromise> promises;
  private final Consumer<FormationEffect> decision;
  private boolean stopped;
  private long timerId = -1;
  private long timerDueMs = Long.MAX_VALUE;

  /**
   * @param promises sends requests for promises, and reports the replies
   * @param decision gets the last effect
   */
  FormationShell(
      Vertx vertx,
      Bus bus,
      Clock clock,
      String selfNodeId,
      Formation formation,
      Consumer<AskPromise> promises,
      Consumer<FormationEffect> decision) {
    this.vertx = vertx;
    this.bus = bus;
    this.clock = clock;
    this.selfNodeId = selfNodeId;
    this.formation = formation;
    this.promises = promises;
    this.decision = decision;
  }

  void start() {
    perform(formation.onTick(clock.nowMs()));
  }

  void stop() {
    stopped = true;
    vertx.cancelTimer(timerId);
  }

  void perform(List<FormationEffect> effects) {
    if (stopped) {
      return;
    }
    for (FormationEffect effect : effects) {
      switch (effect) {
        case AskAll ask -> ask.peers().forEach((peer, address) -> ask(ask.round(), peer, address));
        case AskPromise ask -> promises.accept(ask);
        case Waits waits -> tellOf(waits);
        case Form _, Join _ -> decision.accept(effect);
      }
    }
    armTimer();
  }

  private void armTimer() {
    long dueMs = formation.nextDeadlineMs();
    if (stopped || dueMs >= timerDueMs) {
      return; // The current timer fires earlier and then sets the next one.
    }
    vertx.cancelTimer(timerId);
    timerDueMs = dueMs;
    timerId = vertx.setTimer(Math.max(1, dueMs - clock.nowMs()), due -> onTimer());
  }

  private void onTimer() {
    timerDueMs = Long.MAX_VALUE;
    perform(formation.onTick(clock.nowMs()));
  }

  private void ask(int round, String peer, HostPort address) {
    bus.request(RaftAddresses.HELLO, new Hello(address))
        .onComplete(
            status -> perform(formation.onAnswer(round, peer, status, clock.nowMs())),
            cause ->
                perform(
                    formation.onNoAnswer(
                        round, peer, String.valueOf(cause.getMessage()), clock.nowMs())));
  }

  private void tellOf(Waits waits) {
    if (waits.needsHelp()) {
      LOG.warn(
          "{} can't form a quorum with its peers: {}. If the quorum is lost for good, see docs/disaster-recovery.md",
          selfNodeId,
          waits.why());
    } else {
      LOG.info("{} waits for its peers: {}", selfNodeId, waits.why());
    }
  }
}
