package io.gofka.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.WaitReason;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.record.MetadataSnapshot;
import io.gofka.protocol.message.ReportReplicasCommand;
import io.gofka.protocol.message.ReportReplicasCommand.ReplicaLogReport;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Broker 3 stops cleanly. Later, the brokers 1 and 2 lose their power, and return. */
class StoppedBrokerElectionTest extends ElectionFixture {
  @Test
  void logThatReachesTheStoppedLogsEndLeadsAtOnce() {
    stop(log(5, 5));
    losePower(log(5), log(5, 5));
    assertLeads(2);
  }

  @Test
  void stoppedLogWithMoreRecordsIsAwaited() {
    stop(log(5, 5, 5));
    losePower(log(5), log(5, 5));
    assertWaits(WaitReason.CRASH, 3);
  }

  @Test
  void replicaWithoutRecordsIsNotAwaited() {
    stop();
    losePower(log(5), log(5, 5));
    assertLeads(2);
  }

  @Test
  void logThatWasUnreadableAtTheStopIsAwaited() {
    stop(log().readable(false).endOffset(-1));
    losePower(log(5), log(5, 5));
    assertWaits(WaitReason.CRASH, 3);
  }

  @Test
  void recordsThatTheBestLogHasDeletedAreNotAwaited() {
    stop(log(4, 4));
    losePower(log(), log().startOffset(2).endOffset(2).highWatermark(2));
    assertLeads(2);
  }

  @Test
  void logFromBeforeARecoveryCoversNoLaterRecords() {
    int recovered = 5 + PartitionImage.RECOVERY_EPOCH_GAP;
    stop(log(recovered, recovered));
    var outdated = log(5).startOffset(10).endOffset(20).highWatermark(20);
    outdated.epochs().get(0).startOffset(10);
    losePower(log(), outdated);
    assertWaits(WaitReason.CRASH, 3);
  }

  @Test
  void tailOfAFormerLeaderIsAwaitedUntilAHighWatermarkProvesItReplaced() {
    stop(log(5, 5));
    losePower(log(5), log(5, 6, 6).highWatermark(1));
    assertWaits(WaitReason.CRASH, 3);
    report(2, log(5, 6, 6).highWatermark(2));
    assertLeads(2);
  }

  @Test
  void stoppedLogWithALaterEpochIsAwaited() {
    stop(log(5, 6));
    losePower(log(5), log(5, 5, 5).highWatermark(3));
    assertWaits(WaitReason.CRASH, 3);
  }

  @Test
  void brokerThatHasStartedSinceItsStopIsAwaited() {
    stop(log(5));
    start(Found.WHOLE, 3);
    fence(3);
    losePower(log(5), log(5, 5));
    assertWaits(WaitReason.CRASH, 3);
  }

  @Test
  void stoppedReplicaThatWasInSyncIsAwaited() {
    cluster(2);
    fence(2);
    fence(3);
    reportStop(log(5));
    losePower(log(5), log(5, 5));
    assertWaits(WaitReason.LAST_COPY, 3);
  }

  @Test
  void logEndsOutliveASnapshotAndLaterChangesOfTheBroker() {
    stop(log(5, 5));
    fence(3);
    var restored = MetadataSnapshot.decode(image.metadataOffset(), MetadataSnapshot.encode(image));
    assertEquals(image.brokers(), restored.brokers());
    image = restored;
    losePower(log(5), log(5, 5));
    assertLeads(2);
  }

  private void stop(ReplicaLogReport... logs) {
    cluster(2);
    fence(3);
    reportStop(logs);
  }

  private void reportStop(ReplicaLogReport... logs) {
    List<ReplicaLogReport> ends = Stream.of(logs).map(log -> log.topicId(TOPIC)).toList();
    send(3, new ReportReplicasCommand().stops(true).logs(ends));
  }

  private void losePower(ReplicaLogReport of1, ReplicaLogReport of2) {
    fence(1, 2);
    start(Found.DOUBTFUL, 1, 2);
    report(1, of1);
    report(2, of2);
  }
}
