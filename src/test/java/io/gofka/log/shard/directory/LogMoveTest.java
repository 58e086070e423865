package io.gofka.log.shard.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.log.message.DescribeLogs.LogDescription;
import io.gofka.log.message.LogDirState;
import io.gofka.log.message.MeasureLogs;
import io.gofka.log.message.MeasureLogs.Condition;
import io.gofka.log.message.MeasureLogs.DirectoryMeasures;
import io.gofka.log.message.MoveLogs;
import io.gofka.log.message.MoveLogs.Move;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.ShardFixture;
import io.gofka.log.shard.ShardRetries;
import io.gofka.log.shard.work.ThrottledTransfer;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.disk.FaultyDisk.Fault;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.support.InCi;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several log directories: where logs lie, and how they move from one to another (KIP-113). */
class LogMoveTest extends TwoDirectories {
  @Test
  void movedLogHasAllRecordsAndIsAppendedToInItsNewDirectory() throws IOException {
    List<String> values = appendMany(0, 40);
    assertEquals("/a", directory());
    assertEquals(ErrorCode.NONE, move("/b"));
    finishMove();
    assertEquals("/b", directory());
    values.addAll(appendMany(40, 10));
    assertEquals(values, values());
    host.advance(10);
    host.runAll();
    assertEquals(List.of(), memoryA.files(".log"), "the original goes");
    shard.stop(() -> {});
    host.runAll();
    assertEquals(0, memoryA.openReferences() + memoryB.openReferences());
    restart(List.of(a, b), new TreeMap<>());
    assertEquals("/b", directory());
    assertEquals(values, values());
  }

  @Test
  void appendsThatComeDuringAMoveAreAnsweredAndKept() {
    List<String> values = appendMany(0, 40);
    move("/b");
    List<List<AppendResult>> answers = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      answers.add(append("during" + i));
      values.add("during" + i);
      host.runSome();
      host.advance(1);
    }
    finishMove();
    assertEquals("/b", directory());
    answers.forEach(answer -> assertEquals(ErrorCode.NONE, answer.get(0).error()));
    assertEquals(values, values());
  }

  @Test
  void moveThatIsUnderWayIsTold() {
    appendMany(0, 40);
    move("/b");
    LogDescription future = described(true).orElseThrow();
    assertEquals("/b", future.directory());
    assertTrue(future.offsetLag() > 0);
    finishMove();
    assertTrue(described(true).isEmpty());
  }

  /** Three segments of which the last is copied while appends wait. */
  private List<String> appendMegabytes() {
    fixture.configure(ID, Map.of("segment.bytes", Integer.toString(MEBI)));
    String padding = "x".repeat(MEBI / 10);
    List<String> values = new ArrayList<>();
    for (int i = 0; i < 14; i++) { // Of which each is key and value.
      append(i + padding);
      host.runAll();
      values.add(i + padding);
    }
    return values;
  }

  @Test
  void moveKeepsToItsRate() {
    List<String> values = appendMegabytes();
    throttleMoves(MEBI);
    long fromMs = host.nowMs();
    move("/b");
    host.runAll();
    while (directory().equals("/a")) {
      assertTrue(host.nowMs() - fromMs < 10_000, "it doesn't come to its end");
      host.advance(50);
      host.runAll();
    }
    assertTrue(host.nowMs() - fromMs >= 1_500, "two MB take about two seconds");
    assertEquals(values, values());
  }

  @Test
  void moveGoesOnSoonWhenItsRateIsRaised() {
    appendMegabytes();
    throttleMoves(MEBI / 60);
    long fromMs = host.nowMs();
    move("/b");
    host.runAll();
    throttleMoves(100 * MEBI);
    while (directory().equals("/a")) {
      assertTrue(host.nowMs() - fromMs < 2 * ThrottledTransfer.LOOK_MS, "it still waits");
      host.advance(50);
      host.runAll();
    }
  }

  @Test
  void throttledMoveThatIsNotWantedAnyMoreEndsSoon() {
    appendMegabytes();
    throttleMoves(MEBI / 60);
    move("/b");
    host.runAll();
    assertTrue(described(true).isPresent());
    move("/a");
    host.advance(ThrottledTransfer.LOOK_MS);
    host.runAll();
    assertTrue(described(true).isEmpty());
    assertEquals(List.of(), memoryB.files(LogFiles.SEGMENT), "what was copied goes");
    assertEquals("/a", directory());
  }

  @Test
  void moveThatIsWantedAgainBeforeItHasEndedIsBegunAnew() {
    List<String> values = appendMegabytes();
    throttleMoves(MEBI / 60);
    move("/b");
    host.runAll();
    move("/a");
    move("/b");
    host.advance(ThrottledTransfer.LOOK_MS);
    host.runAll();
    assertTrue(described(true).isPresent(), "the one that ends leaves the other");
    host.throttle(BrokerConfig.DEFAULTS);
    host.advance(60_000);
    finishMove();
    assertEquals("/b", directory());
    assertEquals(values, values());
  }

  @Test
  void logsMoveOneAfterTheOther() throws IOException {
    appendMegabytes();
    move("/b");
    finishMove();
    // It lies where there are the fewest.
    TopicIdPartition other = fixture.create("other", Map.of("segment.bytes", "1048576"));
    for (int i = 0; i < 14; i++) {
      fixture.append(other, i + "x".repeat(MEBI / 10));
      host.runAll();
    }
    throttleMoves(MEBI);
    List<Move> both =
        List.of(new Move(ID.topicPartition(), "/a"), new Move(other.topicPartition(), "/b"));
    shard.moves().move(new MoveLogs(both));
    host.runAll();
    assertEquals(Map.of(ID, "/a", other, "/b"), directories(true));
    assertTrue(fixture.shard().moves().of(fixture.partition(ID)).get().copiedBytes() > 0);
    assertEquals(0, fixture.shard().moves().of(fixture.partition(other)).get().copiedBytes());
    shard.moves().interrupt(fixture.partition(other)); // It has copied nothing that could be wrong.
    throttleMoves(Integer.MAX_VALUE);
    host.advance(60_000);
    finishMove();
    assertEquals(Map.of(), directories(true));
    assertEquals(Map.of(ID, "/a", other, "/b"), directories(false));
  }

  private Map<TopicIdPartition, String> directories(boolean future) {
    return shard.queries().describe().logs().stream()
        .filter(log -> log.isFuture() == future)
        .collect(Collectors.toMap(LogDescription::partition, LogDescription::directory));
  }

  @Test
  void whatCanNotBeMovedIsRefused() {
    appendMany(0, 1);
    assertEquals(ErrorCode.LOG_DIR_NOT_FOUND, move("/c"));
    assertEquals(ErrorCode.NONE, move("/a"), "it lies there already");
    assertEquals(
        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
        shard
            .moves()
            .move(new MoveLogs(List.of(new Move(new TopicPartition("other", 0), "/b"))))
            .get(0)
            .error());
  }

  @Test
  void damageThatEndsAMoveIsFound() {
    appendMany(0, 40);
    memoryA.flip(fixture.partition(ID).log().segments().get(0).path(), RecordBatch.CRC_AT, 0);

    move("/b");
    finishMove();

    assertEquals("/a", directory());
    assertEquals(List.of(new OffsetRange(0, 1)), fixture.partition(ID).log().damage().ranges());
  }

  /** The only segment has five records. */
  @ParameterizedTest
  @ValueSource(ints = {2, 5})
  void damageInDeletedRecordsEndsOnlyOneMove(int startOffset) throws IOException {
    List<String> values = new ArrayList<>(appendMany(0, 5).subList(startOffset, 5));
    memoryA.flip(fixture.log(ID).segments().get(0).path(), RecordBatch.CRC_AT, 0);
    var deletion = new DeleteRecordsBefore.Deletion(ID, startOffset);
    shard.deletion().deleteRecords(new DeleteRecordsBefore(List.of(deletion), 1_000), done -> {});
    move("/b");
    finishMove();
    assertEquals("/a", directory());

    move("/b");
    finishMove();

    assertEquals("/b", directory());
    restart();
    assertEquals(startOffset, fixture.log(ID).logStartOffset());
    values.addAll(appendMany(5, 1));
    assertEquals(values, values());
    assertEquals(6, fixture.log(ID).logEndOffset());
  }

  @Test
  void failedMoveLeavesTheLogWhereItIs() {
    List<String> values = appendMany(0, 40);
    b.fail(Fault.ENOSPC, 3, true);
    move("/b");
    finishMove();
    assertEquals("/a", directory());
    values.addAll(appendMany(40, 5));
    assertEquals(values, values());
  }

  @Test
  void originalStaysWhenTheCopyCanNotBeOpened() {
    appendMany(0, 40);
    host.runAll();
    String segment = memoryA.files(LogFiles.SEGMENT).get(0);
    memoryA.content(segment)[RecordBatch.HEADER_BYTES]++;
    String index = memoryA.files(LogFiles.INDEX).get(0);
    memoryA.put(index, new byte[1]);
    List<String> before = memoryA.files(LogFiles.SEGMENT);
    move("/b");
    finishMove();
    assertEquals("/a", directory());
    assertEquals(LogState.SERVING, fixture.state(ID));
    assertEquals(before, memoryA.files(LogFiles.SEGMENT));
    assertEquals(List.of(), memoryB.files(LogFiles.SEGMENT));
    appendMany(40, 5);
  }

  @Test
  void originalStaysWhenTheOtherDiskHasWrittenSomethingElse() {
    for (String suffix : List.of(LogFiles.SEGMENT, LogFiles.INDEX)) {
      List<String> values = new ArrayList<>(values());
      values.addAll(appendMany(values.size(), 40));
      b.damageNextWriteTo(suffix);
      move("/b");
      finishMove();
      assertEquals("/a", directory(), suffix);
      assertEquals(List.of(), memoryB.files(LogFiles.SEGMENT), suffix);
      assertEquals(values, values(), suffix);
    }
  }

  @Test
  void moveComesToItsEndThoughThereIsAlwaysAWriteUnderWay() {
    List<String> values = appendMany(0, 40);
    append("first");
    values.add("first");
    move("/b");
    for (int i = 0; i < 60; i++) {
      append("a" + i);
      append("b" + i);
      values.addAll(List.of("a" + i, "b" + i));
      host.runSome();
      host.advance(1);
    }
    assertEquals("/b", directory());
    finishMove();
    assertEquals(values, values());
  }

  @Test
  void processAndThenPowerMayGoBeforeTheNewNameIsDurable() throws IOException {
    for (int seed = 0; seed < 20; seed++) {
      LogMoveTest run = new LogMoveTest();
      run.start();
      run.loseNewName(seed);
    }
  }

  private void loseNewName(int seed) throws IOException {
    List<String> values = appendMany(0, 20);
    b.failSyncOfRoot();
    move("/b");
    finishMove();
    b.heal();
    memoryA.kill();
    memoryB.kill();
    restart(List.of(a, b), new TreeMap<>()); // It finds two folders, and keeps the newer one.
    assertEquals("/b", directory());
    a.losePower(new Random(seed));
    b.losePower(new Random(seed));
    restart(List.of(a, b), new TreeMap<>());
    assertEquals(values, values(), () -> "seed " + seed);
  }

  @Test
  @InCi
  void crashAtAnyOperationOfAMoveLeavesOneWholeLog() throws IOException {
    for (boolean onTarget : List.of(true, false)) {
      for (int journalBytes : List.of(ShardFixture.SMALL_JOURNAL, ShardFixture.LARGE_JOURNAL)) {
        for (int k = 1; k < 90; k++) {
          LogMoveTest run = new LogMoveTest();
          run.start(journalBytes);
          run.crashDuringMove(onTarget, k);
        }
      }
    }
  }

  private void crashDuringMove(boolean onTarget, int k) throws IOException {
    List<String> values = appendMany(0, 20);
    (onTarget ? b : a).fail(Fault.EIO, k, true);
    move("/b");
    finishMove();
    a.heal();
    b.heal();
    Random random = new Random(k);
    a.losePower(random);
    b.losePower(random);
    restart(List.of(a, b), new TreeMap<>());
    assertEquals(LogState.SERVING, fixture.state(ID), () -> "crash at " + k);
    assertEquals(values, values(), () -> "crash at " + k);
    values.addAll(appendMany(20, 3));
    assertEquals(values, values());
  }

  @Test
  void originalStaysWhenTheNewNameMayNotBeDurable() throws IOException {
    int undecided = 0;
    for (int k = 1; k < 90; k++) {
      LogMoveTest run = new LogMoveTest();
      run.start();
      undecided += run.isUndecidedAfterFailure(k) ? 1 : 0;
    }
    assertEquals(1, undecided, "failures between the new name and its sync");
  }

  private boolean isUndecidedAfterFailure(int k) throws IOException {
    List<String> values = appendMany(0, 20);
    b.fail(Fault.EIO, k, false);
    move("/b");
    finishMove();
    b.heal();
    boolean undecided = fixture.state(ID) == LogState.OFFLINE;
    if (undecided) {
      assertFalse(memoryA.files(LogFiles.SEGMENT).isEmpty(), "the original is gone");
      restart(List.of(a, b), new TreeMap<>());
    }
    assertEquals(values, values(), () -> "failure at " + k);
    return undecided;
  }

  @Test
  void partitionIsNotMadeAnewWhileItsDirectoryIsOffline() throws IOException {
    List<String> values = appendMany(0, 5);
    shard.stop(() -> {});
    host.runAll();
    TreeMap<String, String> offline = new TreeMap<>(Map.of("/a", "is not mounted"));
    restart(List.of(b), offline);
    List<AppendResult> answer = append("elsewhere");
    host.runAll();
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, answer.get(0).error());
    assertEquals(List.of(), memoryB.files(".log"));
    LogDirState state =
        shard.queries().describe().directories().stream()
            .filter(each -> each.directory().equals("/a"))
            .findFirst()
            .orElseThrow();
    assertTrue(state.failure().isPresent());
    assertEquals(1, state.offline());
    restart(List.of(a, b), new TreeMap<>());
    assertEquals(values, values());
  }

  @Test
  void directoryThatTakesNoWritesIsToldUntilItDoesAgain() {
    appendMany(0, 1);
    a.fail(Fault.ENOSPC, 1, true);
    append("refused");
    host.runAll();
    host.advance(ShardRetries.MAX_TRIAL_MS);
    host.runAll();
    assertFalse(
        host.directories().stream()
            .filter(each -> each.directory().equals("/a"))
            .allMatch(each -> each.failure().isEmpty()));
    assertEquals(List.of("v0"), values(), "reads go on");
    a.heal();
    host.advance(2 * ShardRetries.MAX_TRIAL_MS);
    host.runAll();
    assertTrue(host.directories().stream().allMatch(each -> each.failure().isEmpty()));
    appendMany(1, 1);
  }

  /** All of one partition, and of no other, lies there. */
  private void assertMeasured(String path, boolean offline, Condition condition) {
    List<MeasureLogs.LogMeasures> answer = new ArrayList<>();
    shard.measure(MeasureLogs.WITH_PARTITIONS, answer::add);
    DirectoryMeasures measured =
        answer.get(0).directories().stream()
            .filter(each -> each.path().equals(path))
            .findFirst()
            .orElseThrow();
    assertEquals(offline, measured.offline(), path);
    for (Condition each : Condition.values()) {
      int expected = each == condition ? 1 : 0;
      assertEquals(expected, measured.partitions().get(each), () -> path + " " + each);
    }
  }

  private void assertTakesAppends(TopicIdPartition partition) {
    List<AppendResult> answer = fixture.append(partition, "unaffected");
    host.runAll();
    assertEquals(ErrorCode.NONE, answer.get(0).error());
    assertMeasured("/b", false, Condition.SERVING);
  }

  @Test
  void partitionsInOtherDirectoriesTakeAppendsWhileOneTakesNoWrites() {
    TopicIdPartition other = fixture.create("other", Map.of());
    appendMany(0, 1);
    a.fail(Fault.ENOSPC, 1, true);
    append("refused");
    host.runAll();
    assertMeasured("/a", false, Condition.WRITES_REFUSED);
    assertTakesAppends(other);
    host.advance(ShardRetries.MAX_TRIAL_MS);
    host.runAll();
    assertMeasured("/a", true, Condition.WRITES_REFUSED);
    assertTakesAppends(other);
    a.heal();
    host.advance(2 * ShardRetries.MAX_TRIAL_MS);
    host.runAll();
    assertMeasured("/a", false, Condition.SERVING);
  }

  @Test
  void partitionsInOtherDirectoriesTakeAppendsWhileOneIsOffline() throws IOException {
    TopicIdPartition other = fixture.create("other", Map.of());
    appendMany(0, 1);
    assertTakesAppends(other);
    restart(List.of(b), new TreeMap<>(Map.of("/a", "is not mounted")));
    assertMeasured("/a", true, Condition.OFFLINE);
    assertTakesAppends(other);
  }

  private void failFor(long durationMs) {
    append("refused");
    host.runAll();
    for (long passedMs = 0; passedMs < durationMs; passedMs += 1_000) {
      host.advance(1_000);
      host.runAll();
    }
  }

  @Test
  void nodeIsToldToStopWhenEveryDirectoryStaysBroken() throws IOException {
    restart(List.of(a), new TreeMap<>());
    appendMany(0, 1);
    a.fail(Fault.EIO, 1, true);
    failFor(ShardRetries.STOP_AFTER_MS / 2);
    assertTrue(host.brokenDirectories().isEmpty(), "it may come back");
    failFor(ShardRetries.STOP_AFTER_MS);
    assertTrue(host.brokenDirectories().orElseThrow().contains("/a"));
  }

  @Test
  void nodeWithTooManyOpenFilesWaitsAndThenTakesRecordsAgain() throws IOException {
    restart(List.of(a), new TreeMap<>());
    appendMany(0, 1);
    a.lackFileDescriptors(true);
    a.fail(Fault.EIO, 1, true);
    failFor(2 * ShardRetries.STOP_AFTER_MS);
    assertTrue(host.brokenDirectories().isEmpty());

    a.lackFileDescriptors(false);
    a.heal();
    host.advance(ShardRetries.MAX_TRIAL_MS);
    host.runAll();
    append("later");
    host.runAll();
    assertEquals(List.of("v0", "later"), values());
  }

  @Test
  void nodeWithAFullDiskGoesOnServingReads() throws IOException {
    restart(List.of(a), new TreeMap<>());
    appendMany(0, 1);
    a.fail(Fault.ENOSPC, 1, true);
    failFor(10 * ShardRetries.STOP_AFTER_MS);
    assertTrue(host.brokenDirectories().isEmpty());
    assertEquals(List.of("v0"), values());
  }
}
