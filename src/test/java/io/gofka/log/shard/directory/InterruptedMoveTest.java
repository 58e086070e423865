package io.gofka.log.shard.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.CleanLog;
import io.gofka.log.partition.Cleanings;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.ShardRetries;
import io.gofka.log.shard.work.ThrottledTransfer;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.disk.FaultyDisk.Fault;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Moves that take long, and what may come between. */
class InterruptedMoveTest extends TwoDirectories {
  private static final String PADDING = "x".repeat(MEBI / 10);
  private static final Map<String, String> LARGE =
      Map.of(
          "segment.bytes", Integer.toString(MEBI), "retention.bytes", Integer.toString(4 * MEBI));

  /** Of which each takes a fifth of a megabyte: it is key and value. */
  private List<String> appendLarge(TopicIdPartition partition, int from, int count) {
    List<String> values = new ArrayList<>();
    for (int i = from; i < from + count; i++) {
      List<AppendResult> answer = fixture.append(partition, i + PADDING);
      host.runAll();
      assertEquals(ErrorCode.NONE, answer.get(0).error());
      values.add(i + PADDING);
    }
    return values;
  }

  private List<String> beginSlowMove() {
    fixture.configure(ID, LARGE);
    List<String> values = appendLarge(ID, 0, 14);
    throttleMoves(MEBI);
    move("/b");
    host.runAll();
    assertTrue(described(true).orElseThrow().sizeBytes() > 0);
    return values;
  }

  private void finishFast() {
    host.throttle(BrokerConfig.DEFAULTS);
    for (int i = 0; i < 20; i++) {
      host.advance(ShardRetries.MAX_TRIAL_MS);
      host.runAll();
    }
  }

  private static long segmentBytes(MemoryDisk disk) {
    return disk.files(LogFiles.SEGMENT).stream().mapToLong(each -> disk.content(each).length).sum();
  }

  // ---- more is written than is copied

  /** In the time in which moves copy one. */
  private void writeTwoMegabytes(int round, long durationMs) {
    for (int i = 0; i < 10; i++) {
      appendLarge(ID, 10 * round + i, 1);
      host.advance(durationMs / 10);
    }
    shard.tidy();
    host.runAll();
  }

  @Test
  void moveWithoutAnEndLetsOthersGoFirst() {
    TopicIdPartition other = fixture.create("other", LARGE);
    appendLarge(other, 0, 14);
    beginSlowMove();
    assertEquals(ErrorCode.NONE, move(other, "/a"));
    throttleMoves(MEBI / 10);
    int rounds = 0;
    while (!fixture.partition(other).directoryName().equals("/a")) {
      assertTrue(rounds < 30, "the other one is never moved");
      writeTwoMegabytes(rounds++, 10_000);
    }
    assertEquals("/a", directory(), "it can't have come to its end");
    finishFast();
    assertEquals("/b", directory());
  }

  @Test
  void copiesOfWhatRetentionDeletesDoNotFillTheOtherDisk() {
    beginSlowMove();
    for (int round = 0; round < 30; round++) {
      writeTwoMegabytes(round, 1_000);
      long copied = segmentBytes(memoryB);
      assertTrue(copied <= 8 * MEBI, () -> copied + " bytes for a log of four megabytes");
    }
    finishFast();
    assertEquals("/b", directory());
    assertEquals(fixture.log(ID).sizeBytes(), segmentBytes(memoryB));
  }

  @Test
  void logThatWaitsForItsMoveIsCompacted() {
    TopicIdPartition other =
        fixture.create("other", Map.of("cleanup.policy", "compact", "segment.ms", "1000"));
    for (String value : List.of("a", "a", "b")) {
      fixture.append(other, value);
      host.runAll();
      host.elapse(2_000);
    }
    beginSlowMove();
    move(other, "/a");
    host.runAll();
    assertEquals(other, shard.cleanings().dirtiest().orElseThrow().partition());
    assertTrue(shard.cleanings().clean(new CleanLog(other, Cleanings.UNLIMITED), ended -> {}));
    while (host.runCleaning()) {
      host.runAll();
    }
    assertEquals(List.of("1=a", "2=b"), fixture.records(other));
    finishFast();
    assertEquals("/a", fixture.partition(other).directoryName());
    assertEquals(List.of("1=a", "2=b"), fixture.records(other));
  }

  // ---- the move begins anew

  private void assertMoved(List<String> values) throws IOException {
    assertEquals("/b", directory());
    assertEquals(values, values());
    restart();
    assertEquals("/b", directory());
    assertEquals(values, values());
    host.advance(ShardFolders.REMOVAL_RETRY_MS);
    host.runAll();
    assertEquals(
        List.of(),
        memoryA.files(LogFiles.SEGMENT).stream()
            .filter(file -> !file.contains("-stray/"))
            .toList());
    assertEquals(
        List.of(), memoryB.files("").stream().filter(each -> each.contains("-future")).toList());
  }

  @Test
  void afterTheEndOfTheLogWasCut() throws IOException {
    List<String> values = beginSlowMove();
    List<Boolean> cut = new ArrayList<>();
    shard.truncations().truncateTo(fixture.partition(ID), () -> true, 10, cut::add);
    host.runAll();
    assertEquals(List.of(true), cut);
    finishFast();
    assertMoved(values.subList(0, 10));
  }

  @Test
  void afterAFailureOfTheDisk() throws IOException {
    List<String> values = beginSlowMove();
    a.fail(Fault.ENOSPC, 1, true);
    List<AppendResult> answer = append("refused");
    host.runAll();
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, answer.get(0).error());
    assertEquals(LogState.WRITES_REFUSED, fixture.state(ID));
    host.advance(ThrottledTransfer.LOOK_MS);
    host.runAll();
    a.heal();
    finishFast();
    assertMoved(values);
  }

  @Test
  void afterARestart() throws IOException {
    TopicIdPartition other = fixture.create("other", LARGE);
    appendLarge(other, 0, 3);
    List<String> values = beginSlowMove();
    move(other, "/a");
    host.runAll();
    restart();
    finishFast();
    assertEquals("/a", fixture.partition(other).directoryName(), "it had not even begun");
    assertEquals("/b", directory());
    assertEquals(values, values());
  }

  @Test
  void afterAStop() throws IOException {
    List<String> values = beginSlowMove();
    assertTrue(fixture.stop());
    restart();
    finishFast();
    assertMoved(values);
  }

  @Test
  void notAfterARestartWhenItWasNotWantedAnyMore() throws IOException {
    beginSlowMove();
    move("/a");
    host.advance(ThrottledTransfer.LOOK_MS);
    host.runAll();
    restart();
    finishFast();
    assertEquals("/a", directory());
    assertEquals(List.of(), memoryB.files(LogFiles.SEGMENT));
  }

  @Test
  void logIsWhereItWasWantedLastHoweverFarAMoveHadCome() throws IOException {
    for (int steps = 0; steps < 60; steps++) {
      InterruptedMoveTest run = new InterruptedMoveTest();
      run.start();
      run.moveBackAfter(steps);
    }
  }

  private void moveBackAfter(int steps) throws IOException {
    List<String> values = appendMany(0, 20);
    move("/b");
    for (int i = 0; i < steps; i++) {
      host.runSome();
    }
    move("/a");
    finishMove();
    assertEquals("/a", directory(), () -> "after " + steps + " steps");
    restart();
    assertEquals("/a", directory(), () -> "after " + steps + " steps");
    assertEquals(values, values());
  }
}
