package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.NodeFaults;
import io.gofka.common.NodeFaults.LinkFault;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.raft.Hello;
import io.gofka.metadata.raft.PeerAddresses;
import io.gofka.metadata.raft.ReplicatedLog.Leadership;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.platform.PlatformAddresses;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.vertx.core.Future;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The links between two nodes, cut and slowed on purpose by one of them. */
@InLongRuns
class LinkFaultsTest {
  private static final BrokerHeartbeat HEARTBEAT = new BrokerHeartbeat(1, 2, 3, false, false);

  private final TalkingNode broker = new TalkingNode("broker", "one", TalkingNode.WITH_TIMEOUTS);
  private final TalkingNode controller =
      new TalkingNode("controller", "one", TalkingNode.WITH_TIMEOUTS);
  private final BlockingQueue<BrokerHeartbeat> arrived = new LinkedBlockingQueue<>();

  @BeforeEach
  void connect() {
    controller.serve(
        CommandAddresses.BROKER_HEARTBEAT,
        heartbeat -> {
          arrived.add(heartbeat);
          return Future.succeededFuture(new BrokerHeartbeat.Reply(true, false, false));
        });
    controller.serve(CommandAddresses.BROKER_STREAM_BROKEN, broken -> Future.succeededFuture());
    broker.announce(
        RaftAddresses.PEER_ADDRESSES,
        new PeerAddresses(new TreeMap<>(Map.of("controller", controller.address()))));
    broker.announce(RaftAddresses.LEADERSHIP_CHANGED, new Leadership(1, "controller", false));
    beat();
  }

  @AfterEach
  void stop() {
    broker.close();
    controller.close();
  }

  private void beat() {
    assertTrue(broker.ask(CommandAddresses.FORWARD_HEARTBEAT, HEARTBEAT).caughtUp());
  }

  private static NodeFaults link(String other, LinkFault fault) {
    return new NodeFaults(false, false, Map.of(other, fault));
  }

  private static long tookMs(Runnable action) {
    long begin = Clock.SYSTEM.nowMs();
    action.run();
    return Clock.SYSTEM.nowMs() - begin;
  }

  private void assertSilentUntilHealed(TalkingNode breaker, NodeFaults faults) {
    breaker.announce(PlatformAddresses.FAULTS_CHANGED, faults);
    ApiException lost =
        assertThrows(
            ApiException.class, () -> broker.ask(CommandAddresses.FORWARD_HEARTBEAT, HEARTBEAT));
    assertEquals(ErrorCode.NETWORK_EXCEPTION, lost.errorCode());
    ApiException silent =
        assertThrows(
            ApiException.class,
            () -> broker.ask(RaftAddresses.HELLO, new Hello(controller.address())));
    assertEquals(ErrorCode.REQUEST_TIMED_OUT, silent.errorCode(), "It isn't refused, but silent.");

    breaker.announce(PlatformAddresses.FAULTS_CHANGED, NodeFaults.NONE);
    assertEquals(
        "controller", broker.ask(RaftAddresses.HELLO, new Hello(controller.address())).nodeId());
  }

  @Test
  void nothingPassesALinkThatTheCallerHasCut() {
    assertSilentUntilHealed(broker, link("controller", new LinkFault(true, true, 0, 0)));
  }

  @Test
  void nothingPassesALinkThatTheCalledNodeHasCut() {
    assertSilentUntilHealed(controller, link("broker", new LinkFault(true, true, 0, 0)));
  }

  @Test
  void oneDirectionIsEnough() {
    assertSilentUntilHealed(broker, link("", new LinkFault(true, false, 0, 0)));
  }

  @Test
  void aShortCutOnlyDelays() {
    arrived.clear();
    broker.announce(
        PlatformAddresses.FAULTS_CHANGED, link("controller", new LinkFault(true, false, 0, 0)));
    Future<BrokerHeartbeat.Reply> answer =
        broker.later(() -> broker.bus.request(CommandAddresses.FORWARD_HEARTBEAT, HEARTBEAT));
    assertEquals(HEARTBEAT, TalkingNode.next(arrived), "The other direction works.");
    broker.announce(PlatformAddresses.FAULTS_CHANGED, NodeFaults.NONE);
    assertTrue(TalkingNode.await(answer).caughtUp(), "TCP sends it again.");
  }

  @Test
  void aSlowLinkIsLateInBothDirections() {
    broker.announce(
        PlatformAddresses.FAULTS_CHANGED,
        link("controller", new LinkFault(false, false, 100, 150)));
    long slowMs = tookMs(this::beat);
    assertTrue(slowMs >= 250, "only " + slowMs + " ms");
    broker.announce(PlatformAddresses.FAULTS_CHANGED, NodeFaults.NONE);
    // On a slow link, no heartbeat is as quick as that; on a busy machine, not each one.
    Await.until("a quick heartbeat", () -> tookMs(this::beat) < 250);
  }

  @Test
  void otherLinksAreNotConcerned() {
    broker.announce(
        PlatformAddresses.FAULTS_CHANGED, link("another", new LinkFault(true, true, 0, 0)));
    beat();
  }
}
