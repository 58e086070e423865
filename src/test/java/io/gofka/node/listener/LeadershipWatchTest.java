package io.gofka.node.listener;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gofka.broker.network.Eviction;
import io.gofka.common.DiskHealth;
import io.gofka.log.replica.LeadershipClaim.Verdict;
import io.gofka.metadata.image.BrokerLease;
import io.gofka.node.listener.LeadershipWatch.Confirm;
import io.gofka.node.listener.LeadershipWatch.Disconnect;
import io.gofka.node.listener.LeadershipWatch.Effect;
import io.gofka.node.listener.LeadershipWatch.Replaced;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeadershipWatchTest {
  private static final List<Effect> CONFIRM = List.of(new Confirm());

  private final LeadershipWatch watch = new LeadershipWatch();

  @BeforeEach
  void leaseHasJustEnded() {
    assertEquals(List.of(), watch.onLease(new BrokerLease(0), -2));
    assertEquals(List.of(), watch.onTick(-1));
    assertEquals(List.of(), watch.onTick(0));
  }

  private List<Effect> check(Verdict verdict, long nowMs) {
    assertEquals(CONFIRM, watch.onTick(nowMs));
    return watch.onVerdict(verdict, nowMs);
  }

  @Test
  void brokerThatHasOnlyLostTheControllersKeepsItsClients() {
    assertEquals(List.of(), check(Verdict.CONFIRMED, 1_000));
    assertEquals(List.of(), check(Verdict.CONFIRMED, 100_000));
  }

  @Test
  void brokerThatReachesNobodyOnlyDisconnectsItsClientsAtGrowingIntervals() {
    List<Long> seconds = new ArrayList<>();
    for (long second = 1; second <= 100; second++) {
      for (Effect effect : check(Verdict.UNCONFIRMED, second * 1_000)) {
        assertInstanceOf(Disconnect.class, effect);
        seconds.add(second);
      }
    }
    assertEquals(List.of(1L, 3L, 7L, 15L, 31L, 61L, 91L), seconds);
  }

  @Test
  void brokerIsReplacedUntilItHasALeaseAgain() {
    List<Effect> effects = check(Verdict.SUPERSEDED, 1_000);
    assertEquals(new Replaced(true), effects.get(0));
    assertInstanceOf(Disconnect.class, effects.get(1));

    assertEquals(List.of(), watch.onLease(BrokerLease.NONE, 2_000));
    assertEquals(List.of(new Replaced(false)), watch.onLease(new BrokerLease(9_000), 3_000));
    assertEquals(List.of(), watch.onTick(4_000));
  }

  @Test
  void silenceDoesNotMakeAReplacedBrokerNameItselfAgain() {
    check(Verdict.SUPERSEDED, 1_000);
    assertEquals(List.of(), check(Verdict.UNCONFIRMED, 2_000));
    assertEquals(List.of(new Disconnect(Eviction.REPLACED)), check(Verdict.UNCONFIRMED, 3_000));
    assertEquals(List.of(new Replaced(false)), check(Verdict.CONFIRMED, 4_000));
  }

  @Test
  void newsOfASuccessorDisconnectsAtOnceHoweverLongThePausesHaveBecome() {
    for (long second = 1; second <= 31; second++) {
      check(Verdict.UNCONFIRMED, second * 1_000);
    }
    assertEquals(
        List.of(new Replaced(true), new Disconnect(Eviction.REPLACED)),
        check(Verdict.SUPERSEDED, 32_000));
    assertEquals(List.of(), check(Verdict.SUPERSEDED, 33_000));
  }

  @Test
  void verdictThatANewLeaseHasOvertakenIsIgnored() {
    assertEquals(CONFIRM, watch.onTick(1_000));
    assertEquals(List.of(), watch.onTick(2_000));
    assertEquals(List.of(), watch.onLease(new BrokerLease(9_000), 2_500));
    assertEquals(List.of(), watch.onVerdict(Verdict.UNCONFIRMED, 3_000));
  }

  @Test
  void lastRunningBrokerKeepsItsClientsAndGoesOnAsking() {
    assertEquals(CONFIRM, watch.onTick(1_000));
    assertEquals(List.of(), watch.onOthersDown(1_000));
    assertEquals(List.of(new Disconnect(Eviction.UNCONFIRMED)), check(Verdict.UNCONFIRMED, 2_000));
  }

  @Test
  void stalledBrokerDisconnectsAtEachTickOnceItIsFenced() {
    var disconnect = new Disconnect(Eviction.STALLED_DISK);
    watch.onDisk(DiskHealth.HUNG);
    assertEquals(CONFIRM, watch.onTick(1_000));

    watch.onLease(BrokerLease.NONE, 1_500);
    assertEquals(List.of(new Replaced(true), disconnect), watch.onTick(2_000));
    assertEquals(List.of(), watch.onVerdict(Verdict.CONFIRMED, 2_500));
    assertEquals(List.of(disconnect), watch.onTick(3_000));

    watch.onDisk(DiskHealth.RECOVERING);
    assertEquals(List.of(), watch.onTick(4_000));
    assertEquals(List.of(new Replaced(false)), check(Verdict.CONFIRMED, 5_000));
  }
}
