package io.gofka.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.WaitReason;
import io.gofka.log.aside.SetAsideNote;
import io.gofka.log.aside.SetAsideReason;
import io.gofka.log.aside.SetAsideRules;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.BrokerRemovalRecord;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.message.ElectLeadersRequest;
import io.gofka.protocol.message.FeatureLevelRecord;
import io.gofka.protocol.message.ReportReplicasCommand;
import io.gofka.protocol.message.ReportReplicasCommand.ReplicaLogReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which log wins when no replica is in sync, and which brokers are awaited. */
class LogElectionsTest extends ElectionFixture {
  @Test
  void intactReplicasLeadWhileTheLastLeaderIsAway() {
    cluster(2);
    fence(1, 2, 3);
    start(Found.WHOLE, 2, 3);
    report(2, log(5));
    assertWaits(WaitReason.REPORTS_DUE, 3);
    report(3, log(5, 5));
    assertLeads(3);
    assertEquals(LeaderRecoveryState.RECOVERING, state().leaderRecoveryState());
    assertEquals(List.of(List.of(1), List.of(2)), List.of(state().elr(), state().intactReplicas()));
  }

  /** Also if the third broker was killed a moment earlier, and has left the ISR. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void longestLogWinsIfItsBrokerStartsAMomentLater(boolean hasLeftIsr) {
    graceMs = 5_000;
    cluster(2);
    if (hasLeftIsr) {
      fence(1);
    }
    fence(1, 2, 3);
    start(Found.WHOLE, 2, 3);
    report(2, log(5));
    nowMs += graceMs - 1;
    report(3, log(5));
    assertFalse(state().hasLeader());
    start(Found.WHOLE, 1);
    report(1, log(5, 5));
    assertLeads(1);
  }

  @Test
  void deadBrokerIsAwaitedOnlyForTheGrace() {
    graceMs = 5_000;
    cluster(2);
    fence(1, 2, 3);
    start(Found.WHOLE, 2, 3);
    report(2, log(5));
    nowMs += graceMs;
    report(3, log(5, 5));
    assertLeads(3);
  }

  @Test
  void brokerThatWasStoppedIsNotAwaited() {
    graceMs = 5_000;
    cluster(2);
    apply(List.of(ToRecord.brokerChange(image.brokers().get(1), true, true)));
    fence(2, 3);
    start(Found.WHOLE, 2, 3);
    report(2, log(5));
    report(3, log(5, 5));
    assertLeads(3);
  }

  @Test
  void eachElectionKeepsTheRecordsBelowItsWinnersHighWatermark() {
    cluster(2);
    List<Integer> epochs = new ArrayList<>(List.of(5));
    for (int round = 1; round <= 6; round++) {
      electWith(log(epochs.stream().mapToInt(Integer::intValue).toArray()).highWatermark(round));
      epochs.add(state().leaderEpoch());
    }
    // The first three elections are merged.
    assertEquals(
        List.of(1L, 1L, 1L, 4L, 5L, 6L, Long.MAX_VALUE),
        epochs.stream().map(state()::safeEndOffsetSince).toList());
  }

  @Test
  void winnerFromBeforeAnElectionProvesNoMoreThanThatElection() {
    cluster(2);
    electWith(log(5).highWatermark(1));
    int epoch = state().leaderEpoch();
    electWith(log(5, 5, 5).highWatermark(3));
    assertEquals(1, state().safeEndOffsetSince(epoch));
  }

  @Test
  void electionsThatRelease040HasRecordedMayHaveLostAnyRecord() {
    cluster(2);
    electWith(log(5).highWatermark(1));
    int epoch = state().leaderEpoch();
    var next = PartitionChange.withNextPartitionEpoch(state());
    apply(List.of(ToRecord.partitionChange(TOPIC, 0, next).uncleanElections(List.of())));
    assertEquals(0, state().safeEndOffsetSince(5));
    electWith(log(5, epoch).highWatermark(2));
    assertEquals(0, state().safeEndOffsetSince(5));
    assertEquals(2, state().safeEndOffsetSince(epoch));
  }

  @Test
  void highWatermarkOfAReplicaThatWasOutOfSyncProvesNothing() {
    cluster(2);
    fence(1);
    fence(2, 3);
    start(Found.WHOLE, 1, 2, 3);
    report(1, log(5, 5).highWatermark(2));
    report(2, log(5).highWatermark(1));
    report(3, log(5));
    assertLeads(1);
    assertEquals(1, state().safeEndOffsetSince(5));
  }

  /** The stored high watermark lags by seconds. */
  @ParameterizedTest
  @CsvSource({
    "5,1,false",
    "5,2,false",
    "5,3,true",
    "6,4,false",
    "6,5,true",
    "4,1,true",
    "7,4,true"
  })
  void absentLogIsKeptOnlyIfTheWinnerLacksItsLastRecord(int epoch, long end, boolean isKept) {
    cluster(2);
    fence(3);

    electWithoutTheThird(log(5, 5, 6, 6));

    assertEquals(isKept, isKept(epoch, end));
  }

  @Test
  void absentLogIsKeptIfAnyOfTheWinnersLacksItsLastRecord() {
    cluster(2);
    fence(3);

    electWithoutTheThird(log(5, 5, 5));
    electWithoutTheThird(log(5, 5));
    electWithoutTheThird(log(5, 5, 5));

    assertFalse(isKept(5, 2));
    assertTrue(isKept(5, 3));
  }

  @Test
  void mergedElectionsDoNotHideAWinnerThatLackedTheLastRecord() {
    cluster(2);
    fence(3);

    electWithoutTheThird(log(5));
    for (int i = 0; i < PartitionChange.MAX_UNCLEAN_ELECTIONS; i++) {
      electWithoutTheThird(log(5, 5));
    }

    assertTrue(isKept(5, 2));
  }

  /**
   * A folder's note has the partition's leader epoch, and its records may be from another epoch.
   */
  @Test
  void folderAboveTheSafeEndIsKeptWhateverTheWinnersEpochs() {
    cluster(2);
    electWith(log(5, 5));
    var partition = image.topic(TOPIC).orElseThrow().partition(0);

    var note = new SetAsideNote(partition, 1, 2, 5, SetAsideReason.DIVERGED, 0);

    assertTrue(SetAsideRules.forFolder(state(), note).isPresent());
  }

  private void electWithoutTheThird(ReplicaLogReport log) {
    start(Found.WHOLE, 1, 2);
    List.of(1, 2).forEach(id -> report(id, log));
    assertLeads(1);
  }

  /** Whether a replica keeps a log whose offsets the leader has deleted. */
  private boolean isKept(int lastEpoch, long endOffset) {
    return SetAsideRules.forUncompared(state(), lastEpoch, endOffset).isPresent();
  }

  /** All brokers are killed, and return with this log. */
  private void electWith(ReplicaLogReport log) {
    start(Found.WHOLE, 1, 2, 3);
    List.of(1, 2, 3).forEach(id -> report(id, log));
    assertLeads(state().leader());
  }

  @ParameterizedTest
  @CsvSource({
    "WHOLE,WHOLE,true",
    "WHOLE,DOUBTFUL,true",
    "DOUBTFUL,WHOLE,true",
    "DOUBTFUL,DOUBTFUL,false"
  })
  void winnerIsCompleteIfItHasAllRecordsOfAnIntactReplica(
      Found shorter, Found longer, boolean isComplete) {
    cluster(2);
    fence(1, 2, 3);
    start(shorter, 1, 2);
    start(longer, 3);
    report(1, log(5));
    report(2, log(5));

    assertElected(isComplete, report(3, log(5, 5)));
  }

  @Test
  void winnerIsDoubtfulIfTheOnlyIntactLogIsASnapshot() {
    assertElected(false, electBesideIntactLog(log(5), log(5, 5, 5).highWatermark(2)));
  }

  @Test
  void winnerIsDoubtfulIfTheOnlyIntactLogHasOtherRecords() {
    assertElected(false, electBesideIntactLog(log(5, 5), log(5, 6)));
  }

  @Test
  void winnerIsDoubtfulIfAnUncleanElectionEndsAWait() {
    cluster(2);
    set("unclean.leader.election.enable", "true");
    fence(1, 2, 3);
    start(Found.WHOLE, 1);

    assertElected(false, report(1, log(5)));
  }

  @Test
  void lossAfterAnElectionIsNoElection() {
    cluster(2);
    electWith(log(5));
    int follower = state().intactReplicas().getFirst();
    var loss = loss(Found.LOST).partitionEpoch(state().partitionEpoch());

    var results = send(follower, new ReportReplicasCommand().losses(List.of(loss)));

    assertFalse(state().hadAllRecords(follower));
    assertEquals(List.of(), results.doubtful());
  }

  private LogElections.Results electBesideIntactLog(
      ReplicaLogReport intact, ReplicaLogReport others) {
    cluster(2);
    fence(1, 2, 3);
    start(Found.WHOLE, 1);
    start(Found.DOUBTFUL, 2, 3);
    report(1, intact);
    report(2, others);
    return report(3, others);
  }

  private static void assertElected(boolean isComplete, LogElections.Results results) {
    assertEquals(isComplete ? 1 : 0, results.complete().size());
    assertEquals(isComplete ? 0 : 1, results.doubtful().size());
  }

  @Test
  void powerFailureWaitsForEachReplicaThatWasInSync() {
    cluster(2);
    fence(1, 2, 3);
    start(Found.DOUBTFUL, 1, 2);
    report(1, log(5));
    nowMs += LONG_MS;
    report(2, log(5));
    assertWaits(WaitReason.LAST_COPY, 3);
    start(Found.DOUBTFUL, 3);
    report(3, log(5, 5));
    assertLeads(3);
  }

  @Test
  void powerFailureWaitsOnlySoLongForAReplicaThatWasOutOfSync() {
    cluster(2);
    fence(3);
    fence(1, 2);
    start(Found.DOUBTFUL, 1, 2);
    report(1, log(5));
    nowMs += LONG_MS - 1;
    report(2, log(5, 5));
    assertWaits(WaitReason.CRASH, 3);
    nowMs++;
    report(1, log(5));
    assertLeads(2);
  }

  @Test
  void awaitedBrokerThatReturnsLateWithAnOldDiskGetsTimeToReport() {
    cluster(2);
    fence(1, 2, 3);
    start(Found.DOUBTFUL, 1, 2);
    report(1, log(5));
    report(2, log(5));
    nowMs += LONG_MS;
    start(Found.LOST, 3);
    report(1, log(5));
    assertWaits(WaitReason.REPORTS_DUE, 3);
  }

  @Test
  void doubtOutlivesTheNextRestart() {
    cluster(2);
    fence(1, 2, 3);
    start(Found.DOUBTFUL, 1, 2);
    start(Found.WHOLE, 1, 2);
    report(1, log(5));
    report(2, log(5));
    assertWaits(WaitReason.LAST_COPY, 3);
  }

  @Test
  void soleInSyncReplicaIsAwaitedAndLosesIfItReturnsEmpty() {
    loseSoleInSyncReplica();
    assertWaits(WaitReason.LAST_COPY, 1);
    disks.remove(1);
    start(Found.WHOLE, 1);
    report(1, log());
    assertLeads(3);
  }

  @Test
  void operatorChoosesBetweenDivergedLogsAfterTheInSyncReplicaHasLostWrites() {
    loseSoleInSyncReplica();
    report(2, log(5, 6));
    start(Found.DOUBTFUL, 1);
    report(1, log(5));
    assertWaits(WaitReason.DIVERGED, 3);

    var request = new ElectByLogsRequest().withoutBrokers(List.of(3));
    run(decisions.logElections().elect(request, moment()));
    assertLeads(2);
  }

  @Test
  void unregisteredReplicaIsStillAwaited() {
    loseSoleInSyncReplica();
    apply(
        List.of(new BrokerRemovalRecord().brokerId(1).brokerEpoch(image.brokers().get(1).epoch())));
    assertWaits(WaitReason.LAST_COPY, 1);
  }

  @Test
  void operatorGoesOnWithoutTheAwaitedBroker() {
    loseSoleInSyncReplica();
    var request = new ElectByLogsRequest().withoutBrokers(List.of(1));
    assertEquals(
        1,
        run(decisions.logElections().elect(request.validateOnly(true), moment())).electedCount());
    assertFalse(state().hasLeader());
    run(decisions.logElections().elect(request.validateOnly(false), moment()));
    assertLeads(3);
    assertFalse(state().hadAllRecords(1));
  }

  @ParameterizedTest
  @ValueSource(longs = {10, 20})
  void givenUpLogThatBeginsAfterTheBestLogDoesNotContinueIt(long startOffset) {
    giveUpSoleInSyncReplica();
    int epoch = state().leaderEpoch();
    start(Found.WHOLE, 3, 1);
    var givenUp = startOffset < 20 ? log(5) : log();
    givenUp.epochs().forEach(first -> first.startOffset(startOffset));
    report(1, givenUp.startOffset(startOffset).endOffset(20).highWatermark(20));
    report(2, log(5));
    report(3, log(5, 5, epoch));
    assertEquals(3, state().leader());
  }

  @Test
  void givenUpLogDoesNotWinAfterAnotherElection() {
    giveUpSoleInSyncReplica();
    int epoch = state().leaderEpoch();
    start(Found.WHOLE, 3);
    report(2, log(5, 5, epoch));
    report(3, log(5, 5, epoch));
    nowMs += BRIEF_MS;
    report(3, log(5, 5, epoch));
    assertLeads(3);

    start(Found.WHOLE, 3, 1);
    var givenUp = log(5).startOffset(10).endOffset(20).highWatermark(20);
    givenUp.epochs().get(0).startOffset(10);
    report(1, givenUp);
    report(2, log(5, 5, epoch));
    report(3, log(5, 5, epoch));

    assertWaits(WaitReason.DIVERGED, 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"WHOLE", "DOUBTFUL"})
  void givenUpLogDoesNotContinueALogWhoseRecordsAreDeleted(Found found) {
    giveUpSoleInSyncReplica();
    start(found, 3, 1);

    report(1, log(5).endOffset(20).highWatermark(20));
    report(2, log().startOffset(10).endOffset(10).highWatermark(10));
    report(3, log().startOffset(10).endOffset(10).highWatermark(10));

    assertWaits(WaitReason.DIVERGED, 1);
  }

  /** Broker 1 has records that the power failure took from the others, or were never committed. */
  @Test
  void longerLogThatHasMissedADeletionNeitherWinsNorLosesAgainstEmptiedLogs() {
    reportAfterAMissedDeletion(20);
    assertWaits(WaitReason.DIVERGED, 1);

    var request = new ElectByLogsRequest().withoutBrokers(List.of(2, 3));
    run(decisions.logElections().elect(request, moment()));
    assertLeads(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void operatorChoosesBetweenAnEmptiedLogAndShorterLogs(int chosen) {
    cluster(2);
    fence(1);
    fence(2, 3);
    start(Found.DOUBTFUL, 1, 2, 3);
    report(1, log().startOffset(3).endOffset(3).highWatermark(3));
    report(2, log(5, 5));
    report(3, log(5));
    assertWaits(WaitReason.DIVERGED, 1);

    var request = new ElectByLogsRequest().withoutBrokers(chosen == 1 ? List.of(2, 3) : List.of(1));
    run(decisions.logElections().elect(request, moment()));
    assertLeads(chosen);
  }

  @Test
  void logWithOnlyDeletedOffsetsLosesAgainstEmptiedLogs() {
    reportAfterAMissedDeletion(10);
    assertLeads(2);
  }

  private void reportAfterAMissedDeletion(long endOffset) {
    cluster(2);
    fence(1);
    fence(2, 3);
    start(Found.DOUBTFUL, 1, 2, 3);
    report(1, log(0).endOffset(endOffset).highWatermark(5));
    report(2, log().startOffset(10).endOffset(10).highWatermark(10));
    report(3, log().startOffset(10).endOffset(10).highWatermark(10));
  }

  @Test
  void uncleanElectionBySettingTakesTheBestLog() {
    loseSoleInSyncReplica();
    set("unclean.leader.election.enable", "true");
    report(2, log(5));
    assertLeads(3);
  }

  @Test
  void uncleanElectionOnRequestTakesTheBestLog() {
    loseSoleInSyncReplica();
    run(
        decisions.steps(
            Commands.ELECT_LEADERS,
            new ElectLeadersRequest().electionType((byte) 1).topicPartitions(null)));
    assertLeads(3);
  }

  @Test
  void unreadableLogIsAwaitedUnlessAnotherLogHasItsLastRecord() {
    loseSoleInSyncReplica();
    start(Found.DOUBTFUL, 1);
    report(1, log().readable(false).endOffset(-1));
    assertWaits(WaitReason.LAST_COPY, 1);
    report(1, log(5, 5, 5).readable(false));
    assertWaits(WaitReason.LAST_COPY, 1);
    report(1, log(5, 5).readable(false));
    assertLeads(3);
  }

  @Test
  void laterEpochOfAnUnlistedReplicaLoses() { // Raft §5.4.2
    cluster(2);
    fence(3);
    fence(1, 2);
    start(Found.WHOLE, 1, 3);
    report(1, log(5, 5, 5));
    report(3, log(5, 6));
    assertLeads(1);
  }

  @Test
  void highWatermarkOfAnotherBranchStopsTheElection() {
    cluster(2);
    fence(3);
    fence(1, 2);
    start(Found.WHOLE, 1, 3);
    report(1, log(5, 5, 5));
    report(3, log(5, 6).highWatermark(2));
    assertWaits(WaitReason.DIVERGED, 1);
  }

  /** A bit of the last batch's epoch has flipped on broker 1, which has lost the later records. */
  @ParameterizedTest
  @ValueSource(longs = {0, 2})
  void flippedLastEpochDoesNotBeatCommittedRecords(long ownHighWatermark) {
    cluster(2);
    fence(1, 2, 3);
    start(Found.DOUBTFUL, 1, 2, 3);
    report(1, log(5, 7).highWatermark(ownHighWatermark));
    report(2, log(5, 5, 5).highWatermark(2));
    report(3, log(5, 5, 5, 5));
    assertLeads(3);
  }

  @Test
  void lastEpochThatIsTwoBitsAwayIsNotTakenForFlipped() {
    cluster(2);
    fence(1, 2, 3);
    start(Found.DOUBTFUL, 1, 2, 3);
    report(1, log(5, 6));
    report(2, log(5, 5, 5).highWatermark(2));
    report(3, log(5, 5, 5, 5));
    assertWaits(WaitReason.DIVERGED, 1);
  }

  @Test
  void laterEpochBeatsRecordsThatWereNotCommitted() {
    cluster(2);
    fence(1, 2, 3);
    start(Found.DOUBTFUL, 1, 2, 3);
    report(1, log(5, 7).highWatermark(2));
    report(2, log(5, 5, 5).highWatermark(1));
    report(3, log(5));
    assertLeads(1);
  }

  @Test
  void epochOfAnUncleanElectionBeatsTheCommittedRecordsThatWereGivenUp() {
    cluster(2);
    fence(1, 2, 3);
    start(Found.DOUBTFUL, 1, 2, 3);
    List.of(1, 2, 3).forEach(id -> report(id, log(0)));
    int epoch = state().leaderEpoch();
    int earlier = epoch - Integer.lowestOneBit(epoch);
    start(Found.DOUBTFUL, 1, 2, 3);
    report(1, log(earlier, epoch).highWatermark(2));
    report(2, log(earlier, earlier, earlier).highWatermark(3));
    report(3, log(earlier));
    assertLeads(1);
  }

  @Test
  void longerLogBeatsASnapshotThatLooksIntact() {
    cluster(2);
    fence(3);
    fence(1, 2);
    start(Found.WHOLE, 1);
    report(1, log(5));
    assertWaits(WaitReason.LAST_COPY, 2);
    start(Found.WHOLE, 3);
    report(3, log(5, 5));
    assertEquals(3, state().leader());
  }

  @Test
  void intactLogThatEndsBeforeAHighWatermarkDoesNotEndTheWait() {
    cluster(2);
    fence(1, 2, 3);
    start(Found.WHOLE, 1);
    start(Found.DOUBTFUL, 2);
    report(1, log(5));
    report(2, log(5, 5, 5).highWatermark(2));
    assertWaits(WaitReason.LAST_COPY, 3);
  }

  @Test
  void staleLogDoesNotContinueAnIntactLogWhoseRecordsAreDeleted() {
    cluster(2);
    fence(3);
    fence(1, 2);
    start(Found.WHOLE, 1, 2, 3);
    report(1, log().startOffset(2).endOffset(2).highWatermark(2));
    report(2, log().startOffset(2).endOffset(2).highWatermark(2));
    report(3, log(4, 4, 4).highWatermark(1));
    assertLeads(1);
  }

  @Test
  void unregisteredBrokerMayReturnWithAnyDisk() {
    loseSoleInSyncReplica();
    fence(2, 3);
    apply(
        List.of(new BrokerRemovalRecord().brokerId(1).brokerEpoch(image.brokers().get(1).epoch())));
    disks.remove(1);
    start(Found.DOUBTFUL, 1);
    report(1, log());
    nowMs += LONG_MS;
    report(1, log());
    assertWaits(WaitReason.LAST_COPY, 2, 3);
  }

  @Test
  void registrationOfAnOldBrokerThatNeverReturnsDoesNotPreventElectionsByLogs() {
    cluster(1);
    apply(List.of(Images.broker(4, Images.featuresUpTo(3))));

    assertTrue(new TopicRules(new ClusterConfig(BrokerConfig.DEFAULTS)).of(image, "t").byLogs());
  }

  @Test
  void besideABrokerThatReportsNoLogsTheLastLeaderIsElectedUnlessItsDiskIsNew() {
    cluster(1);
    apply(List.of(Images.broker(4, Map.of())));
    fence(2, 3);
    fence(1);
    start(Found.DOUBTFUL, 1);
    assertLeads(1);

    disks.remove(1);
    start(Found.WHOLE, 1);
    report(1, log());
    assertWaits(WaitReason.LAST_COPY, 2, 3);
  }

  @Test
  void emptyDiskIsNoSecondLog() {
    cluster(2);
    fence(1, 2, 3);
    start(Found.WHOLE, 1);
    start(Found.LOST, 2);
    report(1, log(5));
    report(2, log());
    assertWaits(WaitReason.LAST_COPY, 3);
  }

  @Test
  void singleIntactLogWaitsBrieflyWithMinIsr1() {
    cluster(1);
    fence(1, 2, 3);
    start(Found.WHOLE, 2);
    report(2, log(5));
    assertWaits(WaitReason.CRASH, 1, 3);
    nowMs += BRIEF_MS;
    report(2, log(5));
    assertLeads(2);
  }

  @Test
  void logThatContradictsTheBucketLoses() {
    cluster(2);
    fence(1, 2, 3);
    start(Found.WHOLE, 1, 2);
    report(1, log(5, 6, 6).continuesBucket(false));
    report(2, log(5, 5));
    assertLeads(2);
  }

  @Test
  void reportOfAnEarlierProcessIsVoid() {
    cluster(2);
    fence(1, 2, 3);
    start(Found.WHOLE, 1, 2);
    report(1, log(5, 5));
    start(Found.LOST, 1);
    report(2, log(5));
    assertWaits(WaitReason.REPORTS_DUE, 1);
  }

  @Test
  void failedElectionLeavesOnlyItsOwnPartitionWithoutALeader() {
    cluster(2);
    apply(
        List.of(
            ToRecord.partition(
                TOPIC, 1, new PartitionImage(List.of(1, 2, 3), List.of(1, 2, 3), 1, 7, 0))));
    fence(1, 2, 3);
    start(Found.WHOLE, 1, 2, 3);
    ReplicaLogReport withoutEpochs = log().partition(1).endOffset(9);
    var logs = List.of(withoutEpochs, log(5));
    logs.forEach(log -> log.topicId(TOPIC).leaderEpoch(state().leaderEpoch()));
    send(1, new ReportReplicasCommand().logs(logs));
    send(2, new ReportReplicasCommand().logs(logs));

    var bug =
        assertThrows(
            IllegalStateException.class, () -> send(3, new ReportReplicasCommand().logs(logs)));

    assertEquals("the leader election of orders-1 failed", bug.getMessage());
    assertLeads(1);
  }

  @Test
  void delayedLossOfTheStartIsIgnored() {
    cluster(2);
    send(1, new ReportReplicasCommand().losses(List.of(loss(Found.LOST))));
    assertEquals(List.of(1, 2, 3), state().isr());
  }

  @Test
  void withoutElrTheLastIsrIsComparedToo() {
    cluster(2);
    apply(
        List.of(
            new FeatureLevelRecord().feature(Features.ELIGIBLE_LEADER_REPLICAS).level((short) 0)));
    fence(1, 2, 3);
    start(Found.LOST, 1);
    report(1, log());
    assertWaits(WaitReason.LAST_COPY, 2, 3);
    start(Found.WHOLE, 2, 3);
    report(2, log(5));
    report(3, log(5, 5));
    assertLeads(3);
    assertEquals(List.of(), state().lastKnownElr());
  }

  private void loseSoleInSyncReplica() {
    cluster(1);
    fence(2, 3);
    fence(1);
    start(Found.WHOLE, 2, 3);
    report(2, log(5));
    nowMs += LONG_MS;
    report(3, log(5, 5));
  }

  private void giveUpSoleInSyncReplica() {
    loseSoleInSyncReplica();
    var request = new ElectByLogsRequest().withoutBrokers(List.of(1));
    run(decisions.logElections().elect(request, moment()));
  }
}
