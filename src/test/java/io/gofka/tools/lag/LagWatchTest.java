package io.gofka.tools.lag;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicPartition;
import io.gofka.tools.lag.GroupSample.Offsets;
import io.gofka.tools.lag.LagCause.Kind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each partition is a function from the second to its committed offset, and to its end. */
class LagWatchTest {
  private static final LongUnaryOperator TEN_A_SECOND = line(1_000, 10);
  private static final LongUnaryOperator AT_FIVE = line(5, 0);

  private record Partition(String owner, LongUnaryOperator committed, LongUnaryOperator end) {}

  private final LagWatch watch = new LagWatch();
  private final List<Partition> partitions = new ArrayList<>();
  private final Set<Kind> seen = EnumSet.noneOf(Kind.class);
  private LongFunction<NextRecord> log = offset -> new NextRecord(NextRecord.Kind.RECORD, offset);
  private boolean hasMembers = true;
  private int unmeasured;
  private long now;

  private void partition(String owner, LongUnaryOperator committed, LongUnaryOperator end) {
    partitions.add(new Partition(owner, committed, end));
  }

  private void keepsUp(String owner) {
    partition(owner, every(5, 0, TEN_A_SECOND), TEN_A_SECOND);
  }

  private static LongUnaryOperator line(long start, long perSecond) {
    return second -> start + perSecond * second;
  }

  private static LongUnaryOperator every(int seconds, int phase, LongUnaryOperator position) {
    return second -> position.applyAsLong(second - Math.floorMod(second - phase, seconds));
  }

  private LagCause watchUntil(int second) {
    LagCause cause = null;
    for (; now <= second; now++) {
      Map<TopicPartition, Offsets> offsets = new HashMap<>();
      for (Partition it : partitions) {
        offsets.put(
            new TopicPartition("orders", offsets.size()),
            new Offsets(it.committed.applyAsLong(now), 0, it.end.applyAsLong(now), it.owner));
      }
      watch.onSample(new GroupSample(hasMembers, offsets, unmeasured), 1_000 * now);
      Map<TopicPartition, NextRecord> next = new HashMap<>();
      watch
          .standingOffsets()
          .forEach((partition, offset) -> next.put(partition, log.apply(offset)));
      cause = watch.cause(next);
      seen.add(cause.kind());
    }
    return cause;
  }

  @ParameterizedTest
  @CsvSource({"a, a", "a, b", "'', ''"})
  void partitionIsStuckWhenNewerRecordsOvertakeIt(String reader, String stuck) {
    keepsUp(reader);
    partition(stuck, AT_FIVE, TEN_A_SECOND);
    log = offset -> new NextRecord(NextRecord.Kind.RECORD, 7);

    assertEquals(Kind.UNKNOWN, watchUntil(14).kind());
    LagCause cause = watchUntil(15);
    assertEquals("is stuck at offset 7 of orders-1.", cause.summary());
    assertEquals(
        List.of(new LagCause.Position(new TopicPartition("orders", 1), 7, stuck)),
        cause.positions());
    watchUntil(1_000);
    assertEquals(Set.of(Kind.UNKNOWN, Kind.STUCK_PARTITION), seen);
  }

  @Test
  void partitionCanBeStuckBeforeItsFirstCommit() {
    keepsUp("a");
    partition("a", second -> GroupSample.NOT_COMMITTED, TEN_A_SECOND);
    assertEquals("is stuck before its first commit in orders-1.", watchUntil(20).summary());
  }

  @Test
  void oldRecordsWithoutACommitAreNeitherStuckNorRead() {
    keepsUp("a");
    partition("a", second -> GroupSample.NOT_COMMITTED, AT_FIVE);
    assertEquals(Kind.NEVER_COMMITTED, watchUntil(60).kind());
    assertEquals(0, watchUntil(61).positions().get(0).offset());
  }

  @ParameterizedTest
  @CsvSource({"NONE, KEEPING_UP", "OPEN_TRANSACTION, OPEN_TRANSACTION"})
  void withoutAWaitingRecordNothingIsStuck(NextRecord.Kind next, Kind expected) {
    keepsUp("a");
    partition("a", AT_FIVE, second -> 60);
    log = offset -> new NextRecord(next, offset);
    LagCause cause = watchUntil(20);
    assertEquals(expected, cause.kind());
    assertEquals(List.of(), cause.positions());
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1, 59", "7, 40", "20, 21", "59, 30"})
  void membersThatCommitRarelyAreNeverStuckOrSlow(int phase, int otherPhase) {
    partition("a", every(60, phase, TEN_A_SECOND), TEN_A_SECOND);
    partition("b", every(60, otherPhase, TEN_A_SECOND), TEN_A_SECOND);
    watchUntil(120);
    assertTrue(
        Set.of(Kind.UNKNOWN, Kind.NO_COMMITS, Kind.RARE_COMMITS, Kind.KEEPING_UP).containsAll(seen),
        seen::toString);
    seen.clear();
    watchUntil(600);
    assertEquals(Set.of(Kind.RARE_COMMITS), seen);
  }

  @Test
  void memberWithABacklogMayReadItsFetchesInAnyOrderForSomeMinutes() {
    partition("a", every(5, 0, line(900, 8)), TEN_A_SECOND);
    partition("a", AT_FIVE, TEN_A_SECOND);
    assertEquals(5, watchUntil(299).positions().get(0).offset());
    assertEquals(Set.of(Kind.UNKNOWN, Kind.SLOW_GROUP), seen);
    assertEquals(Kind.STUCK_PARTITION, watchUntil(300).kind());
  }

  @Test
  void partitionThatWaitsItsTurnIsNotStuck() {
    partition("a", every(5, 0, second -> 3 * second), TEN_A_SECOND);
    partition("a", AT_FIVE, TEN_A_SECOND);
    keepsUp("b");
    assertEquals(
        "has a slow member: a, and stands still at offset 5 of orders-1.",
        watchUntil(200).summary());
    assertEquals(Set.of(Kind.UNKNOWN, Kind.SLOW_MEMBER), seen);
    assertEquals(Kind.NO_COMMITS, watchUntil(300).kind());
  }

  @ParameterizedTest
  @CsvSource({"8, SLOW_GROUP", "10, SLOW_GROUP", "12, CATCHING_UP"})
  void ratesAreMeasuredFromCommitToCommit(int reads, Kind expected) {
    partition("a", every(5, 1, second -> 100 + reads * second), TEN_A_SECOND);
    partition("b", every(5, 1, second -> 100 + reads * second), TEN_A_SECOND);
    assertEquals(
        "It advances by " + 2 * reads + " offsets a second, and 20 arrive.",
        watchUntil(17).evidence());
    watchUntil(300);
    assertEquals(Set.of(Kind.UNKNOWN, expected), seen);
  }

  @Test
  void partitionIsCalledHotOnlyOnceItHasMoved() {
    keepsUp("a");
    partition("b", every(50, 0, second -> 10 * second), second -> 1_000 + 100 * second);
    assertEquals("stands still at offset 0 of orders-1.", watchUntil(49).summary());
    seen.clear();
    assertEquals("lags in a hot partition: orders-1.", watchUntil(200).summary());
    assertEquals(Set.of(Kind.HOT_PARTITION), seen);
  }

  @Test
  void groupThatStopsCommittingStandsStillEvenWithAHotPartition() {
    partition("a", second -> 1_000 + 10 * Math.min(second, 30), TEN_A_SECOND);
    partition("a", second -> 100 * Math.min(second, 30), second -> 100 * second);
    assertEquals(Kind.NO_COMMITS, watchUntil(50).kind());
  }

  @Test
  void withoutAnyCommitTheGroupOnlyStandsStill() {
    partition("a", AT_FIVE, TEN_A_SECOND);
    partition("a", AT_FIVE, AT_FIVE);
    assertEquals("stands still at offset 5 of orders-0.", watchUntil(20).summary());
  }

  @Test
  void timeWithoutMembersAndASkipAreNotTakenForTheConsumersPace() {
    keepsUp("a");
    partition("a", second -> second < 150 ? 5 : 6, TEN_A_SECOND);
    watchUntil(100);
    hasMembers = false;
    assertEquals(5, watchUntil(140).positions().get(0).offset());
    watchUntil(200);
    hasMembers = true;
    assertEquals(Kind.UNKNOWN, watchUntil(210).kind());
    assertEquals("is stuck at offset 6 of orders-1.", watchUntil(220).summary());
  }

  @Test
  void offsetInATopicThatIsNoLongerReadIsNotStuck() {
    keepsUp("a");
    partition("", AT_FIVE, TEN_A_SECOND);
    assertEquals(Kind.UNOWNED_PARTITION, watchUntil(20).kind());
  }

  @Test
  void groupIsNotSaidToKeepUpWhileALeaderIsMissing() {
    keepsUp("a");
    assertEquals(Kind.KEEPING_UP, watchUntil(20).kind());
    unmeasured = 1;
    assertEquals(Kind.UNKNOWN, watchUntil(21).kind());
  }
}
