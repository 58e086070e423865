package io.gofka.metadata.raft.shell;

import io.gofka.common.Clock;
import io.gofka.common.HostPort;
import io.gofka.metadata.raft.Hello;
import io.gofka.metadata.raft.PeerAddresses;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.shell.PeerSearch.Ask;
import io.gofka.metadata.raft.shell.PeerSearch.Effect;
import io.gofka.metadata.raft.shell.PeerSearch.Moved;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Shell of {@link PeerSearch}: hints, timer, and questions to other nodes. */
final class PeerSearchShell {
  private final Vertx vertx;
  private final Bus bus;
  private final Clock clock;
  private final Consumer<Moved> onMoved;
  private final PeerSearch search = new PeerSearch();
  private boolean stopped;
  private long timerId = -1;

  PeerSearchShell(Vertx vertx, Bus bus, Clock clock, Consumer<Moved> onMoved) {
    this.vertx = vertx;
    this.bus = bus;
    this.clock = clock;
    this.onMoved = onMoved;
  }

  /**
   * @param configured where controllers are according to the configuration
   */
  Future<Void> start(Map<String, HostPort> configured) {
    configured.forEach(search::onHint);
    return Future.all(
            bus.listen(
                PlatformAddresses.NODES_FOUND,
                found -> {
                  found.controllers().forEach(search::onHint);
                  look();
                }),
            bus.listen(
                RaftAddresses.NODE_CONNECTED,
                node -> {
                  search.onConnected(node);
                  look();
                }),
            bus.listen(
                RaftAddresses.PEER_UNREACHABLE,
                peer -> {
                  search.onUnreachable(peer.nodeId());
                  look();
                }))
        .mapEmpty();
  }

  void onAddresses(PeerAddresses addresses, VoterSet voters) {
    search.onAddresses(addresses, voters);
    look();
  }

  void stop() {
    stopped = true;
    vertx.cancelTimer(timerId);
  }

  private void look() {
    perform(search.onTick(clock.nowMs()));
  }

  private void perform(List<Effect> effects) {
    if (stopped) {
      return;
    }
    for (Effect effect : effects) {
      switch (effect) {
        case Ask ask ->
            bus.request(RaftAddresses.HELLO, new Hello(ask.address()))
                .map(Optional::of)
                .otherwise(Optional.empty())
                .onSuccess(status -> perform(search.onResult(ask, status, clock.nowMs())));
        case Moved moved -> onMoved.accept(moved);
      }
    }
    armTimer();
  }

  private void armTimer() {
    vertx.cancelTimer(timerId);
    long dueMs = search.nextDeadlineMs();
    if (dueMs != Long.MAX_VALUE && !stopped) {
      timerId = vertx.setTimer(Math.max(1, dueMs - clock.nowMs()), due -> look());
    }
  }
}
