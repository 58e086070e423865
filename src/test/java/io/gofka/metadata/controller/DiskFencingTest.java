package io.gofka.metadata.controller;

import static io.gofka.common.DiskHealth.CRAWLING;
import static io.gofka.common.DiskHealth.HUNG;
import static io.gofka.common.DiskHealth.QUICK;
import static io.gofka.common.DiskHealth.RECOVERING;
import static io.gofka.common.DiskHealth.SLOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.DiskHealth;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Three brokers with quick disks have the topic t; broker 1 is its leader. */
class DiskFencingTest {
  private static final long SESSION_MS = 5_000;

  private int minIsr = 2;
  private final DiskFencing fencing = new DiskFencing(SESSION_MS, (any, topic) -> minIsr);
  private ClusterImage image = Images.withTopic(Images.cluster(1, 2, 3), "t", 1, 1, 2, 3);
  private long nowMs = 1_000_000;

  @BeforeEach
  void allAreQuick() {
    List.of(1, 2, 3).forEach(id -> assertFalse(reports(id, QUICK)));
  }

  /** Returns whether the active broker should be fenced. */
  private boolean reports(int id, DiskHealth disk) {
    return beat(id, disk, false);
  }

  /** Returns whether broker 1, which asks to be fenced, should stay so. */
  private boolean staysFenced(DiskHealth disk) {
    return beat(1, disk, true);
  }

  private boolean beat(int id, DiskHealth disk, boolean wantFence) {
    long epoch = image.brokers().get(id).epoch();
    return fencing.onHeartbeat(
        image, new BrokerHeartbeat(id, epoch, 0, wantFence, false, disk), nowMs);
  }

  private void fence(int id) {
    image = Images.apply(image, ToRecord.brokerChange(image.brokers().get(id), true, false));
  }

  @ParameterizedTest
  @EnumSource(DiskHealth.class)
  void brokerIsFencedOnlyWhileItsDiskIsStalled(DiskHealth disk) {
    assertEquals(disk == HUNG || disk == CRAWLING, reports(1, disk));
  }

  @ParameterizedTest
  @EnumSource(DiskHealth.class)
  void onlyBrokersWithQuickDisksTakeOver(DiskHealth other) {
    beat(3, other, true);
    assertEquals(other == QUICK, reports(1, HUNG));
  }

  @Test
  void oldReportsDoNotCount() {
    nowMs += SESSION_MS;
    reports(2, QUICK);
    assertFalse(reports(1, HUNG));
  }

  @Test
  void replicasThatAreOutOfSyncDoNotCount() {
    var state = new PartitionImage(List.of(1, 2, 3), List.of(1, 2), 1, 1, 1);
    image = Images.apply(image, ToRecord.partitionChange(Images.id("t"), 0, state));
    assertFalse(reports(1, HUNG));
    minIsr = 1;
    assertTrue(reports(1, HUNG));
  }

  @Test
  void onlyBrokerIsNeverFenced() {
    image = Images.withTopic(Images.cluster(1), "t", 1, 1);
    assertFalse(reports(1, HUNG));
  }

  @Test
  void partitionWithOneReplicaKeepsItsBrokerUnlessTheDiskHangs() {
    image = Images.withTopic(image, "single", 1, 1);
    assertFalse(reports(1, CRAWLING));
    assertTrue(reports(1, HUNG));
    fence(1);
    assertTrue(staysFenced(HUNG));
    assertFalse(staysFenced(RECOVERING));
  }

  @Test
  void brokerStaysFencedUntilItsDiskHasRecoveredAlsoUnderANewController() {
    fence(1);
    reports(2, SLOW);
    nowMs += SESSION_MS;
    assertTrue(staysFenced(CRAWLING));
    assertTrue(staysFenced(RECOVERING));
    assertFalse(staysFenced(SLOW));
  }

  @Test
  void brokerWhoseDiskCrawlsReturnsWhenAnotherBrokerFails() {
    fence(1);
    fence(2);
    assertFalse(staysFenced(CRAWLING));
  }

  @Test
  void brokerWhoseDiskCrawlsReturnsWhenAllDisksCrawl() {
    fence(1);
    assertFalse(reports(2, CRAWLING));
    assertFalse(reports(3, CRAWLING));
    assertFalse(staysFenced(CRAWLING));
  }

  @Test
  void secondBrokerIsFencedAMinuteLaterAtTheEarliest() {
    minIsr = 1;
    assertTrue(reports(1, CRAWLING));
    assertTrue(reports(1, CRAWLING), "the first answer may have been lost");
    assertFalse(reports(2, CRAWLING));
    nowMs += DiskFencing.PAUSE_MS;
    reports(3, QUICK);
    assertTrue(reports(2, CRAWLING));
  }

  @ParameterizedTest
  @EnumSource(DiskHealth.class)
  void hungLeaderMustKeepOnlyFollowersWithWorkingDisks(DiskHealth follower) {
    reports(1, HUNG);
    reports(2, follower);
    assertEquals(follower == QUICK || follower == SLOW, fencing.keepsInIsr(image, 1, 2, nowMs));
  }

  @ParameterizedTest
  @CsvSource({"QUICK, 0", "RECOVERING, 0", "SLOW, 20", "CRAWLING, 80", "HUNG, 300"})
  void shrinksAreRefusedForALimitedTimeUnlessTheDiskHangs(DiskHealth leader, int seconds) {
    for (int second = 0; second < 300; second++, nowMs += 1_000) {
      reports(1, leader);
      reports(2, QUICK);
      assertEquals(second < seconds, fencing.keepsInIsr(image, 1, 2, nowMs));
    }
  }
}
