package io.gofka.broker.network;

import io.gofka.broker.network.ConnectionGate.Arrival;
import io.gofka.common.Clock;
import io.gofka.platform.quota.ClientQuotas;
import io.netty.channel.Channel;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Limits how fast one listener takes new connections (KIP-612). Above {@code
 * max.connection.creation.rate} they wait, and the listener accepts no more meanwhile. Above the
 * quota of their address they are closed after a delay, which keeps the client from trying again at
 * once.
 *
 * <p>Confined to the event loop of the {@link ConnectionGate}.
 */
final class ConnectionPace {
  /** Further connections are closed without the delay: each one takes a file descriptor. */
  private static final int MAX_DELAYED_REFUSALS = 500;

  private static final String ABOVE_QUOTA = "its address is above its connection_creation_rate";

  private final Vertx vertx;
  private final ClientQuotas quotas;
  private final Consumer<Arrival> onPassed;
  private final Consumer<Channel> resume;
  private final Deque<Arrival> waiting = new ArrayDeque<>();
  private final Set<Channel> pausedAcceptors = new HashSet<>();
  private boolean pausing;
  private int delayedRefusals;

  /**
   * @param resume lets a socket accept connections again
   */
  ConnectionPace(
      Vertx vertx, ClientQuotas quotas, Consumer<Arrival> onPassed, Consumer<Channel> resume) {
    this.vertx = vertx;
    this.quotas = quotas;
    this.onPassed = onPassed;
    this.resume = resume;
  }

  /**
   * @param exempt from the limit for all addresses together
   */
  void arrive(Arrival arrival, boolean exempt) {
    // First, so that connections that are refused don't use up the rate of the others.
    int delayMs =
        quotas.refusalDelayMs(arrival.identity().remote().getAddress(), Clock.SYSTEM.nowMs());
    if (delayMs > 0) {
      refuse(arrival, delayMs);
    } else if (exempt) {
      onPassed.accept(arrival);
    } else {
      waiting.add(arrival);
      advance();
      if (pausing) {
        pausedAcceptors.add(arrival.acceptor());
        arrival.acceptor().config().setAutoRead(false);
      }
    }
  }

  private void advance() {
    while (!pausing && !waiting.isEmpty()) {
      Arrival next = waiting.remove();
      int pauseMs = quotas.acceptPauseMs(Clock.SYSTEM.nowMs());
      if (pauseMs == 0) {
        onPassed.accept(next);
      } else {
        pausing = true;
        vertx.setTimer(pauseMs, timer -> endPause(next));
      }
    }
  }

  private void endPause(Arrival delayed) {
    pausing = false;
    onPassed.accept(delayed);
    advance();
    if (!pausing) {
      pausedAcceptors.forEach(resume);
      pausedAcceptors.clear();
    }
  }

  private void refuse(Arrival arrival, int delayMs) {
    if (delayedRefusals >= MAX_DELAYED_REFUSALS) {
      arrival.refuse(ABOVE_QUOTA);
      return;
    }
    delayedRefusals++;
    vertx.setTimer(
        delayMs,
        timer -> {
          delayedRefusals--;
          arrival.refuse(ABOVE_QUOTA);
        });
  }
}
