package io.gofka.coordinator.share.state;

import static io.gofka.coordinator.share.state.DeliveryState.ACKNOWLEDGED;
import static io.gofka.coordinator.share.state.DeliveryState.ARCHIVED;
import static io.gofka.coordinator.share.state.DeliveryState.ARCHIVING;
import static io.gofka.coordinator.share.state.DeliveryState.AVAILABLE;
import static io.gofka.coordinator.share.state.ShareState.NOT_SET;
import static io.gofka.coordinator.share.state.StateFixture.KEY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.share.state.ShareRecord.Snapshot;
import io.gofka.coordinator.share.state.ShareRecord.Tombstone;
import io.gofka.coordinator.share.state.StateOperation.Delete;
import io.gofka.coordinator.share.state.StateOperation.Initialize;
import io.gofka.coordinator.share.state.StateOperation.Read;
import io.gofka.coordinator.share.state.StateOperation.ReadSummary;
import io.gofka.coordinator.share.state.StateOperation.Write;
import io.gofka.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ShareCoordinatorTest {
  private static final int STATE_EPOCH = 5;
  private static final int LEADER_EPOCH = 3;

  private final StateFixture coordinator = new StateFixture(3);

  @BeforeEach
  void initializeAndRead() {
    coordinator.done(new Initialize(KEY, STATE_EPOCH, 10));
    coordinator.done(new Read(KEY, LEADER_EPOCH));
  }

  private static Write write(long startOffset, StateBatch... batches) {
    return new Write(KEY, STATE_EPOCH, LEADER_EPOCH, startOffset, NOT_SET, List.of(batches));
  }

  private void assertRefused(ErrorCode error, StateOperation operation) {
    long endOffset = coordinator.endOffset;
    assertEquals(error, coordinator.ask(operation).error());
    assertEquals(endOffset, coordinator.endOffset);
  }

  @Test
  void writesAreSplitJoinedAndCutAtTheStartOffset() {
    coordinator.done(write(NOT_SET, new StateBatch(10, 29, AVAILABLE, 1)));
    coordinator.done(
        write(
            12, new StateBatch(20, 24, ACKNOWLEDGED, 1), new StateBatch(15, 19, ACKNOWLEDGED, 1)));
    coordinator.done(
        write(NOT_SET, new StateBatch(40, 40, ARCHIVED, 5), new StateBatch(41, 41, ARCHIVING, 5)));
    coordinator.failOver();
    List<StateBatch> batches =
        List.of(
            new StateBatch(12, 14, AVAILABLE, 1),
            new StateBatch(15, 24, ACKNOWLEDGED, 1),
            new StateBatch(25, 29, AVAILABLE, 1),
            new StateBatch(40, 40, ARCHIVED, 5),
            new StateBatch(41, 41, ARCHIVING, 5));
    assertEquals(
        new ShareState(STATE_EPOCH, LEADER_EPOCH, 12, 11, batches), coordinator.state(KEY));
    assertEquals(
        new ShareState(STATE_EPOCH, LEADER_EPOCH, 12, 11, List.of()),
        coordinator.done(new ReadSummary(KEY)));
  }

  @Test
  void lateWriteUndoesNothingAndCostsNoRecord() {
    coordinator.done(
        write(11, new StateBatch(12, 12, ACKNOWLEDGED, 2), new StateBatch(13, 13, AVAILABLE, 3)));
    ShareState before = coordinator.state(KEY);
    long endOffset = coordinator.endOffset;
    coordinator.done(
        write(10, new StateBatch(10, 10, AVAILABLE, 1), new StateBatch(12, 13, AVAILABLE, 2)));
    assertEquals(before, coordinator.state(KEY));
    assertEquals(endOffset, coordinator.endOffset);
  }

  @Test
  void readOfALaterLeaderIsAnsweredWhenItsFenceIsCommitted() {
    List<StateResult> answers = new ArrayList<>();
    coordinator.holdLog();
    coordinator.send(new Read(KEY, LEADER_EPOCH + 1), answers::add);
    coordinator.send(new Read(KEY, LEADER_EPOCH + 1), answers::add);
    coordinator.send(write(20), answers::add);
    assertEquals(List.of(), answers);
    coordinator.releaseLog();
    assertEquals(
        List.of(ErrorCode.NONE, ErrorCode.NONE, ErrorCode.FENCED_LEADER_EPOCH),
        answers.stream().map(StateResult::error).toList());
    coordinator.failOver();
    assertRefused(ErrorCode.FENCED_LEADER_EPOCH, write(20));
    assertRefused(ErrorCode.FENCED_LEADER_EPOCH, new Read(KEY, LEADER_EPOCH));
  }

  @Test
  void higherStateEpochResetsTheStateAndFencesTheLowerOne() {
    coordinator.done(write(20, new StateBatch(21, 21, ACKNOWLEDGED, 1)));
    coordinator.done(new Initialize(KEY, STATE_EPOCH + 1, 0));
    assertEquals(new ShareState(STATE_EPOCH + 1, NOT_SET, 0, 0, List.of()), coordinator.state(KEY));
    assertRefused(ErrorCode.FENCED_STATE_EPOCH, write(30));
    assertRefused(ErrorCode.FENCED_STATE_EPOCH, new Initialize(KEY, STATE_EPOCH, 10));
    assertRefused(ErrorCode.FENCED_STATE_EPOCH, new Delete(KEY, STATE_EPOCH));
  }

  private static Read readAfterEpochEndedAt(int earlierEpoch, long endOffset) {
    return new Read(
        KEY, LEADER_EPOCH + 1, Optional.of(new OffsetAndEpoch(endOffset, earlierEpoch)));
  }

  @Test
  void newLeaderRemovesTheStateOfOffsetsThatItsLogHasLost() {
    coordinator.done(
        write(12, new StateBatch(13, 19, ACKNOWLEDGED, 1), new StateBatch(20, 21, AVAILABLE, 1)));
    var kept =
        new ShareState(
            STATE_EPOCH, LEADER_EPOCH + 1, 12, 2, List.of(new StateBatch(13, 14, ACKNOWLEDGED, 1)));
    assertEquals(kept, coordinator.done(readAfterEpochEndedAt(LEADER_EPOCH, 15)));
    coordinator.failOver();
    assertEquals(kept, coordinator.state(KEY));
  }

  @Test
  void startOffsetGoesBackOnceHoweverOftenTheReadArrives() {
    coordinator.done(write(20));
    assertEquals(15, coordinator.done(readAfterEpochEndedAt(LEADER_EPOCH, 15)).startOffset());
    coordinator.done(new Write(KEY, STATE_EPOCH, LEADER_EPOCH + 1, 18, NOT_SET, List.of()));
    assertEquals(18, coordinator.done(readAfterEpochEndedAt(LEADER_EPOCH, 15)).startOffset());
  }

  @Test
  void readerMustAskAgainIfAnotherLeaderHasReadSinceItLookedUpTheEndOfAnEpoch() {
    coordinator.done(write(20));
    assertEquals(
        ErrorCode.FENCED_STATE_EPOCH,
        coordinator.ask(readAfterEpochEndedAt(LEADER_EPOCH - 1, 12)).error());
    assertEquals(15, coordinator.done(readAfterEpochEndedAt(LEADER_EPOCH, 15)).startOffset());
  }

  @Test
  void endOfAnEpochDoesNotUndoAReset() {
    coordinator.done(new Initialize(KEY, STATE_EPOCH + 1, 20));
    assertEquals(20, coordinator.done(readAfterEpochEndedAt(LEADER_EPOCH, 15)).startOffset());
  }

  @Test
  void repeatedInitializationKeepsWhatWasWrittenSince() {
    coordinator.done(write(20));
    coordinator.done(new Initialize(KEY, STATE_EPOCH, 10));
    assertEquals(20, coordinator.state(KEY).startOffset());
  }

  @Test
  void deletedStateCanNeitherBeReadNorWritten() {
    coordinator.done(new Delete(KEY, STATE_EPOCH));
    coordinator.failOver();
    assertRefused(ErrorCode.GROUP_ID_NOT_FOUND, write(20));
    assertRefused(ErrorCode.GROUP_ID_NOT_FOUND, new Read(KEY, LEADER_EPOCH));
    assertEquals(ShareState.NONE, coordinator.done(new ReadSummary(KEY)));
    coordinator.done(new Delete(KEY, NOT_SET));
  }

  @Test
  void leaderWithTheStateOfADeletedGroupCannotWriteToANewOneOfTheSameName() {
    coordinator.done(new Delete(KEY, NOT_SET));
    coordinator.done(new Initialize(KEY, STATE_EPOCH, NOT_SET));
    assertRefused(ErrorCode.FENCED_STATE_EPOCH, write(20));
    assertEquals(
        new ShareState(STATE_EPOCH, NOT_SET, NOT_SET, NOT_SET, List.of()), coordinator.state(KEY));
  }

  @Test
  void givenDeliveryCompleteCountIsStored() {
    coordinator.done(new Write(KEY, STATE_EPOCH, LEADER_EPOCH, NOT_SET, 7, List.of()));
    coordinator.done(new Read(KEY, LEADER_EPOCH + 1));
    coordinator.failOver();
    assertEquals(7, coordinator.done(new ReadSummary(KEY)).deliveryCompleteCount());
  }

  @Test
  void snapshotFollowsTheConfiguredNumberOfUpdates() {
    for (int offset = 11; offset < 18; offset++) {
      coordinator.done(write(offset));
    }
    assertEquals(
        "SUUUSUUUS",
        coordinator.log.values().stream()
            .map(one -> one instanceof Snapshot ? "S" : "U")
            .collect(Collectors.joining()));
  }

  @Test
  void stateThatWouldNotFitIntoARecordIsRefused() {
    StateBatch[] most = new StateBatch[ShareCoordinator.MAX_BATCHES];
    Arrays.setAll(most, i -> new StateBatch(100 + 2L * i, 100 + 2L * i, ACKNOWLEDGED, 1));
    coordinator.done(write(NOT_SET, most));
    assertRefused(
        ErrorCode.MESSAGE_TOO_LARGE, write(NOT_SET, new StateBatch(10, 10, AVAILABLE, 1)));
  }

  @Test
  void partitionThatDoesNotExistGetsNoState() {
    assertRefused(
        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, new Initialize(StateFixture.key("group", 3), 1, 0));
  }

  @Test
  void allStateOfADeletedTopicIsRemovedAndNoOther() {
    TopicImage wide = StateFixture.topic("wide", ShareCoordinator.TOMBSTONES_AT_ONCE + 1);
    coordinator.create(wide);
    for (int index = 0; index < wide.partitions().size(); index++) {
      coordinator.done(
          new Initialize(new ShareKey("group", new PartitionId(wide.id(), index)), 1, 0));
    }
    coordinator.delete(wide);
    assertEquals(
        wide.partitions().size(),
        coordinator.log.values().stream().filter(Tombstone.class::isInstance).count());
    assertEquals(10, coordinator.state(KEY).startOffset());
  }

  @Test
  void topicThatWasDeletedWhileThereWasNoCoordinatorIsRemovedAfterTheLoad() {
    coordinator.forget(StateFixture.ORDERS);
    coordinator.failOver();
    assertEquals(new Tombstone(KEY), coordinator.log.lastEntry().getValue());
  }

  @Test
  void coordinatorWithoutMemoryLoadsAndServesItsKeysButTakesNoNewOne() {
    coordinator.limitBytes = 1;
    coordinator.failOver();
    assertRefused(ErrorCode.POLICY_VIOLATION, new Initialize(StateFixture.key("other", 0), 1, 0));
    assertEquals(10, coordinator.done(new Read(KEY, LEADER_EPOCH)).startOffset());
    coordinator.done(new Initialize(KEY, STATE_EPOCH + 1, 0));
  }

  @Test
  void stateWithoutMemoryChangesAndShrinksButDoesNotGrow() {
    coordinator.done(write(NOT_SET, new StateBatch(12, 12, AVAILABLE, 1)));
    coordinator.limitBytes = 200;
    coordinator.failOver();
    Write further = write(NOT_SET, new StateBatch(20, 20, AVAILABLE, 1));
    assertRefused(ErrorCode.POLICY_VIOLATION, further);
    coordinator.done(write(NOT_SET, new StateBatch(12, 12, ACKNOWLEDGED, 1)));
    coordinator.done(write(13));
    coordinator.failOver();
    coordinator.done(further);
  }

  @Test
  void leaderEpochsOfExistingPartitionsAreLimitedAlsoAfterLoads() {
    coordinator.limitBytes = 4_000;
    var starts =
        IntStream.range(0, LogEpochs.MAX_STORED)
            .mapToObj(epoch -> new OffsetAndEpoch(epoch, epoch));
    var epochs = new LogEpochs(starts.toList());
    List<ShareKey> keys =
        IntStream.range(0, 10).mapToObj(i -> StateFixture.key("g" + i, 0)).toList();
    keys.forEach(key -> coordinator.done(new Initialize(key, STATE_EPOCH, 0)));
    coordinator.failOver();
    coordinator.done(new Read(keys.get(0), 40, Optional.empty(), epochs));
    coordinator.failOver();
    assertRefused(ErrorCode.POLICY_VIOLATION, new Read(keys.get(1), 40, Optional.empty(), epochs));
    assertRefused(
        ErrorCode.POLICY_VIOLATION, new Initialize(keys.get(1), STATE_EPOCH + 1, 0, epochs));
    coordinator.done(new Read(keys.get(0), 41, Optional.empty(), epochs));
  }
}
