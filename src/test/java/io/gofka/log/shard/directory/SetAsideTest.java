package io.gofka.log.shard.directory;

import static io.gofka.log.aside.SetAsideFolder.EXPIRY_MS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.aside.SetAsideFolder;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.MoveCount;
import io.gofka.log.replica.LeaderMessage;
import io.gofka.log.replica.LeaderMessage.Diverged;
import io.gofka.log.shard.DivergingShards;
import io.gofka.log.shard.ReplicatedShards;
import io.gofka.log.shard.ReplicatedShards.Broker;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.recovery.RecoveryPlanner;
import io.gofka.platform.disk.FaultyDisk.Fault;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of the records that a replica gives up. */
@InCi
class SetAsideTest {
  private DivergingShards shards;
  private ReplicatedShards cluster;
  private Broker one;

  @BeforeEach
  void start() throws IOException {
    start(Map.of());
  }

  private void start(Map<String, String> settings) throws IOException {
    use(new DivergingShards(settings));
  }

  private void use(DivergingShards started) {
    shards = started;
    cluster = shards.cluster;
    one = shards.one;
  }

  @AfterEach
  void stop() {
    cluster.stop();
  }

  private void assertSetAside(String... expected) throws IOException {
    assertEquals(List.of(expected), DivergingShards.setAside(one.disk()));
  }

  private void assertSomeFolderHas(byte[] batches, String when) throws IOException {
    assertTrue(
        SetAsideFolder.list(one.disk()).stream()
            .anyMatch(it -> Arrays.equals(batches, DivergingShards.batches(one.disk(), it))),
        when);
  }

  private void assertInSync() throws IOException {
    shards.append(1);
    cluster.assertEqualLogs(shards.id);
    assertTrue(shards.state().isr().contains(1));
  }

  // ---- truncation

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 3})
  void recordsThatAnUncleanElectionCutsAreKeptAlsoOnAFullDisk(int offset) throws IOException {
    byte[] branch = shards.divergeAt(offset);
    shards.electUncleanly(2);
    shards.elect(3, 2);
    shards.reconnect();
    assertInSync();
    shards.freeBytes = 0;
    shards.checkAfter(2 * EXPIRY_MS);

    assertSetAside("KEPT UNCLEAN_ELECTION " + offset + "-" + (offset + 4));
    assertSomeFolderHas(branch, "byte for byte");
  }

  @Test
  void cutBelowTheHighWatermarkIsKeptWhateverTheMetadataSays() throws IOException {
    shards.append(1);
    cluster.cut(1, 2);
    shards.elect(1, 3);
    shards.append(2);
    shards.elect(2, 1);
    shards.reconnect();

    assertSetAside("KEPT COMMITTED 1-3");
  }

  @Test
  void cutAfterADisasterRecoveryIsKept() throws IOException {
    shards.divergeAt(3);
    cluster.lead("t", 2, 1 + RecoveryPlanner.EPOCH_GAP, 2);
    shards.reconnect();

    assertSetAside("KEPT UNCLEAN_ELECTION 3-7");
  }

  @Test
  void inSyncReplicaKeepsNothingOfItsUncommittedEnd() throws IOException {
    shards.divergeAt(3);
    shards.elect(2, 1, 3);
    shards.reconnect();

    assertInSync();
    assertSetAside();
  }

  @Test
  void failedLeadersEndRaisesNoAlertAndGoesAfterAWeekAlsoAcrossARestart() throws IOException {
    shards.electUncleanly(1); // Before these records, so it doesn't concern them.
    shards.divergeAt(3);
    shards.elect(2, 3);
    shards.reconnect();
    shards.isolate();
    one.restart();

    shards.checkAfter(EXPIRY_MS - 30_000);
    assertSetAside("EXPIRING DIVERGED 3-7");
    shards.checkAfter(30_000);
    assertEquals(List.of(), one.disk().files("set-aside"));
  }

  /** The election's winner may have had the same end, committed it, and lost it. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void failedLeadersEndIsKeptAfterAnUncleanElection(boolean isReplaced) throws IOException {
    shards.divergeAt(3);
    shards.elect(2, 3);
    shards.reconnect();
    if (isReplaced) {
      shards.append(1);
    }
    shards.electUncleanly(2);
    shards.append(1);
    shards.checkAfter(0);

    assertSetAside("KEPT UNCLEAN_ELECTION 3-7");
  }

  @ParameterizedTest
  @CsvSource({"7,EXPIRING DIVERGED 3-7", "6,KEPT UNCLEAN_ELECTION 3-7"})
  void failedLeadersEndStillExpiresIfAnElectionHasKeptItsOffsets(long safeEnd, String expected)
      throws IOException {
    shards.divergeAt(3);
    shards.elect(2, 3);
    shards.reconnect();
    shards.append(4);
    shards.electByLogs(2, safeEnd);
    shards.checkAfter(0);

    assertSetAside(expected);
  }

  @Test
  void manyFailoversLeaveABoundedNumberOfFolders() throws IOException {
    for (int i = 0; i < SetAsideExpiry.MAX_PER_PARTITION + 2; i++) {
      shards.elect(1, 2, 3);
      shards.divergeAt(1);
      shards.elect(2, 3);
      shards.reconnect();
    }
    shards.checkAfter(0);

    List<String> left = DivergingShards.setAside(one.disk());
    assertEquals(SetAsideExpiry.MAX_PER_PARTITION, left.size());
    assertEquals("EXPIRING DIVERGED 3-7", left.get(0));
  }

  @Test
  void largeEndIsCopiedInSteps() throws IOException {
    stop();
    start(Map.of("internal.segment.bytes", "100000000"));
    shards.append(1);
    int common = one.bytes(shards.id).length;
    shards.isolate();
    cluster.fill(shards.id, 5 << 20, 450_000);
    byte[] all = one.bytes(shards.id);
    assertTrue(all.length > 9 << 20);
    shards.electUncleanly(2);
    shards.reconnect();

    assertSomeFolderHas(Arrays.copyOfRange(all, common, all.length), "byte for byte");
  }

  @Test
  void replicaThatIsElectedDuringTheCopyKeepsItsLog() throws IOException {
    shards.divergeAt(3);
    shards.electUncleanly(2);
    beginCopy();

    shards.electUncleanly(1);
    shards.append(1);

    assertEquals(8, one.log(shards.id).logEndOffset());
    assertSetAside();
    assertFalse(hasUnfinishedCopy());
  }

  private void beginCopy() {
    askLeader();
    cluster.deliver(cluster.broker(2));
    for (int i = 0; i < 100 && !hasUnfinishedCopy(); i++) {
      one.host().runSome();
    }
    assertTrue(hasUnfinishedCopy());
  }

  private boolean hasUnfinishedCopy() {
    return one.disk().list("").stream().anyMatch(name -> name.endsWith("-delete"));
  }

  /** The answer of broker 2 stays in its outbox. */
  private void askLeader() {
    cluster.connect(1, 2);
    cluster.work();
    one.toLeaders().remove().run();
    cluster.work();
  }

  @ParameterizedTest
  @CsvSource({
    "0,EIO,power", "0,EIO,kill", "0,EIO,none", "0,SHORT,none", "0,FULL,none",
    "3,EIO,power", "3,EIO,kill", "3,EIO,none", "3,SHORT,none", "3,FULL,none"
  })
  @InLongRuns
  void failureAtAnyStepLosesNoRecord(int offset, Fault fault, String crash) throws IOException {
    for (int journalBytes : List.of(ShardFixture.SMALL_JOURNAL, ShardFixture.LARGE_JOURNAL)) {
      failAtEachStep(offset, fault, crash, journalBytes);
    }
  }

  private void failAtEachStep(int offset, Fault fault, String crash, int journalBytes)
      throws IOException {
    int step = 0;
    do {
      stop();
      use(new DivergingShards(Map.of(), journalBytes));
      byte[] branch = shards.divergeAt(offset);
      shards.electUncleanly(2);
      shards.faults.fail(fault, ++step, true);
      shards.reconnect();
      shards.isolate();
      shards.faults.heal();
      if (crash.equals("power")) {
        shards.faults.losePower(new Random(step));
      }
      if (!crash.equals("none")) {
        one.kill();
      }
      shards.reconnect();
      cluster.advance(2 * ShardFolders.REMOVAL_RETRY_MS);
      assertInSync();
      assertFalse(hasUnfinishedCopy(), "step " + step);

      shards.isolate();
      shards.faults.losePower(new Random(step));
      one.kill();
      assertSomeFolderHas(branch, "step " + step);
      cluster.assertEqualLogs(shards.id);
    } while (shards.faults.hasMetFault());
    assertTrue(step > 20, "only " + step + " steps");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void unsyncedRecordsAreDurableOnceTheyAreSetAside(int offset) throws IOException {
    for (int seed = 0; seed < 20; seed++) {
      stop();
      start(Map.of("gofka.durability", "os"));
      byte[] branch = shards.divergeAt(offset);
      shards.electUncleanly(2);
      shards.reconnect();
      shards.isolate();
      one.losePower(new Random(seed));

      assertSomeFolderHas(branch, "seed " + seed);
    }
  }

  // ---- without room

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutRoomAReplicaWaitsAfterAnUncleanElectionOrBelowMinIsr(boolean isUnclean)
      throws IOException {
    byte[] branch = shards.divergeAt(3);
    if (isUnclean) {
      shards.electUncleanly(2);
    } else {
      cluster.cut(2, 3);
      shards.elect(2);
    }
    shards.freeBytes = 100;
    shards.reconnect();
    shards.checkAfter(0);
    assertEquals(7, one.log(shards.id).logEndOffset());

    shards.freeBytes = Long.MAX_VALUE;
    shards.checkAfter(0);
    assertSomeFolderHas(branch, "with room");
    assertTrue(shards.state().isr().contains(1));
  }

  @Test
  void copyGivesWayWhenOtherWritesTakeItsRoom() throws IOException {
    byte[] branch = shards.divergeAt(3);
    shards.electUncleanly(2);
    beginCopy();
    shards.freeBytes = 100;
    cluster.settle();
    assertSetAside();
    assertFalse(hasUnfinishedCopy());
    assertEquals(7, one.log(shards.id).logEndOffset());

    shards.freeBytes = Long.MAX_VALUE;
    shards.checkAfter(0);
    assertSomeFolderHas(branch, "with room");
  }

  @Test
  void withoutRoomAnOrdinaryFailoverGoesOn() throws IOException {
    shards.divergeAt(3);
    shards.elect(2, 3);
    shards.freeBytes = 100;
    shards.reconnect();

    assertInSync();
    assertSetAside();
  }

  @Test
  void fullDiskLosesItsExpiringFolders() throws IOException {
    shards.divergeAt(3);
    shards.elect(2, 3);
    shards.reconnect();
    assertSetAside("EXPIRING DIVERGED 3-7");
    shards.faults.fail(Fault.FULL, 0, true);
    shards.checkAfter(0);

    assertSetAside();
  }

  // ---- whole logs

  /** Broker 1 hears that compaction has made its log useless, and copies nothing yet. */
  private void beginCopyingAgain() {
    shards.append(3);
    shards.isolate();
    shards.elect(2, 3);
    shards.append(1);
    askLeader();
    LeaderMessage answer = cluster.broker(2).outbox().element().messages().get(0);
    var again =
        new Diverged(
            answer.topicId(),
            0,
            answer.leaderEpoch(),
            answer.session(),
            Diverged.NOTHING_IN_COMMON);
    one.shard().replication().onLeaderMessages(2, List.of(again), () -> {});
    shards.isolate();
    cluster.settle();
  }

  @Test
  void logThatIsCopiedAgainStaysUntilTheReplicaIsInSync() throws IOException {
    beginCopyingAgain();
    shards.checkAfter(2 * EXPIRY_MS);
    assertSetAside("EXPIRING COPIED_AGAIN 0-3");

    shards.reconnect();
    shards.checkAfter(0);
    assertSetAside();
  }

  @Test
  void logThatIsCopiedAgainGoesAsSoonAsTheReplicaIsInSync() throws IOException {
    beginCopyingAgain();
    shards.reconnect();
    shards.checkAfter(0);

    assertSetAside();
  }

  @ParameterizedTest
  @CsvSource({"true,KEPT UNCLEAN_ELECTION 0-3", "false,EXPIRING COPIED_AGAIN 0-3"})
  void oldLogStaysIfItsUnfinishedCopyIsElected(boolean isMarked, String expected)
      throws IOException {
    beginCopyingAgain();
    if (isMarked) {
      shards.electUncleanly(1);
    } else {
      shards.elect(1);
    }
    shards.append(5);
    shards.reconnect();
    shards.checkAfter(0);

    assertSetAside(expected);
  }

  @Test
  void oldLogMakesRoomOnlyWhileMinIsrReplicasAreInSync() throws IOException {
    beginCopyingAgain();
    cluster.cut(2, 3);
    shards.elect(2);
    shards.freeBytes = 100;
    shards.checkAfter(0);
    assertSetAside("EXPIRING COPIED_AGAIN 0-3");

    cluster.connect(2, 3);
    shards.checkAfter(0);
    assertSetAside();
  }

  @Test
  void newLogOutranksOldCopiesInOtherDirectories() throws IOException {
    shards.append(1);
    MoveCount.write(one.disk(), "t-0", shards.id, 2);
    beginCopyingAgain();

    assertTrue(MoveCount.read(one.disk(), "t-0", Optional.of(shards.id)) >= 2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void logBeforeTheLeadersStartIsKeptOnlyAfterAnUncleanElection(boolean isUnclean)
      throws IOException {
    shards.divergeAt(3);
    electSecond(isUnclean);
    shards.append(7);
    cluster.deleteBefore(shards.id, 10);
    shards.reconnect();

    assertEquals(10, one.log(shards.id).logStartOffset());
    assertEquals(
        isUnclean ? List.of("KEPT UNCLEAN_ELECTION 0-7") : List.of(),
        DivergingShards.setAside(one.disk()));
  }

  @ParameterizedTest
  @CsvSource({"7,0", "6,1"})
  void logBeforeTheLeadersStartIsDeletedIfTheElectionHasKeptItsOffsets(long safeEnd, int kept)
      throws IOException {
    shards.append(7);
    shards.isolate();
    shards.electByLogs(2, safeEnd);
    shards.append(3);
    cluster.deleteBefore(shards.id, 10);
    shards.reconnect();

    assertTrue(shards.state().isr().contains(1));
    assertEquals(kept, DivergingShards.setAside(one.disk()).size());
  }

  private void electSecond(boolean isUnclean) {
    if (isUnclean) {
      shards.electUncleanly(2);
    } else {
      shards.elect(2, 3);
    }
  }

  // ---- removed replicas

  @ParameterizedTest
  @CsvSource({"true,KEPT UNCLEAN_ELECTION 0-7,1", "false,EXPIRING REMOVED 0-7,0"})
  void replicaThatIsRemovedWhileOutOfSyncIsSetAside(
      boolean isUnclean, String expected, int afterAWeek) throws IOException {
    shards.divergeAt(3);
    electSecond(isUnclean);
    shards.removeFirstReplica();
    shards.checkAfter(0);
    assertSetAside(expected);

    shards.reconnect();
    shards.checkAfter(EXPIRY_MS);
    assertEquals(afterAWeek, SetAsideFolder.list(one.disk()).size());
  }

  @Test
  void leaderThatHearsOfAnUncleanElectionAndOfItsRemovalAtOnceKeepsItsLog() throws IOException {
    shards.divergeAt(3);
    cluster.change("t", DivergingShards.next(shards.state(), List.of(2, 3), List.of(2, 3), 2));
    cluster.settle();

    assertSetAside("KEPT UNCLEAN_ELECTION 0-7");
  }

  @Test
  void ordinaryReassignmentKeepsNothing() throws IOException {
    shards.append(3);
    shards.electUncleanly(2);
    shards.removeFirstReplica();
    shards.checkAfter(60_000);

    assertEquals(List.of(), one.disk().files(LogFiles.SEGMENT));
  }

  // ---- damaged logs

  private void restartWithoutASegment() throws IOException {
    shards.append(7);
    shards.isolate();
    shards.elect();
    one.restart();
    one.disk().delete(LogFiles.segment("t-0", 2));
    one.disk().syncFolder("t-0");
    one.kill();
  }

  @ParameterizedTest
  @CsvSource({"true,KEPT UNCLEAN_ELECTION 0-7", "false,EXPIRING DAMAGED 0-7"})
  void damagedLogIsCopiedAgainOnceNoElectionCountsOnIt(boolean isUnclean, String expected)
      throws IOException {
    restartWithoutASegment();
    List<Integer> none = List.of();
    List<Integer> all = List.of(1, 2, 3);
    cluster.cut(2, 3);
    shards.elect(2, 1);
    cluster.change(
        "t",
        new PartitionImage(
            all,
            List.of(2),
            List.of(1),
            none,
            2,
            4,
            10,
            none,
            none,
            LeaderRecoveryState.RECOVERED));
    cluster.change(
        "t",
        new PartitionImage(
            all,
            List.of(2),
            none,
            List.of(1),
            2,
            4,
            11,
            none,
            none,
            LeaderRecoveryState.RECOVERED));
    shards.reconnect();
    assertEquals(LogState.OFFLINE, one.shard().table().partition(shards.id).orElseThrow().state());

    cluster.connect(2, 3);
    electSecond(isUnclean);
    shards.checkAfter(0);

    assertInSync();
    assertSetAside(expected);
    assertEquals(List.of(), one.host().unusable());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void failureWhileADamagedLogIsSetAsideLosesNoRecord(boolean losesPower) throws IOException {
    int step = 0;
    do {
      stop();
      start();
      restartWithoutASegment();
      byte[] last = one.disk().content(LogFiles.segment("t-0", 6));
      shards.faults.fail(Fault.EIO, ++step, true);
      shards.elect(2, 3);
      shards.faults.heal();
      if (losesPower) {
        one.losePower(new Random(step));
      }
      shards.reconnect();
      cluster.advance(2 * ShardFolders.REMOVAL_RETRY_MS);

      assertInSync();
      String folder = SetAsideFolder.list(one.disk()).get(0).name();
      assertArrayEquals(last, one.disk().content(LogFiles.segment(folder, 6)), "step " + step);
      shards.checkAfter(EXPIRY_MS);
      assertSetAside();
    } while (shards.faults.hasMetFault());
  }
}
