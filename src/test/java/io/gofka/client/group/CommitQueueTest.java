package io.gofka.client.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CommitQueueTest {
  private static final TopicPartition A = new TopicPartition("orders", 0);
  private static final TopicPartition B = new TopicPartition("orders", 1);
  private static final long NOW = 1_000_000;

  private final CommitQueue<Long> queue = new CommitQueue<>();

  private static void assertDone(List<CommitQueue.Done> done, long... numbers) {
    assertEquals(
        java.util.Arrays.stream(numbers)
            .mapToObj(number -> new CommitQueue.Done(number, Optional.empty()))
            .toList(),
        done);
  }

  private static ErrorCode failure(List<CommitQueue.Done> done) {
    assertEquals(1, done.size(), done::toString);
    return done.get(0).failure().map(ApiException::errorCode).orElse(ErrorCode.NONE);
  }

  @Test
  void oneRequestIsUnderWayAndTheNewestOffsetsAreNext() {
    long first = queue.add(Map.of(A, 1L), NOW);
    assertEquals(Map.of(A, 1L), queue.next());
    long second = queue.add(Map.of(A, 2L, B, 1L), NOW);
    long third = queue.add(Map.of(A, 3L), NOW);
    assertEquals(Map.of(), queue.next());
    assertDone(queue.onAnswer(Map.of(A, ErrorCode.NONE), NOW), first);
    assertEquals(Map.of(A, 3L, B, 1L), queue.next());
    assertDone(queue.onAnswer(Map.of(A, ErrorCode.NONE, B, ErrorCode.NONE), NOW), second, third);
    assertEquals(Map.of(), queue.next());
  }

  @Test
  void whatHasFailedForNowIsSentAgainUnlessThereIsANewerOffset() {
    long first = queue.add(Map.of(A, 1L, B, 1L), NOW);
    queue.next();
    long second = queue.add(Map.of(A, 2L), NOW);
    assertDone(queue.onAnswer(Map.of(), NOW));
    assertEquals(Map.of(A, 2L, B, 1L), queue.next());
    assertDone(queue.onAnswer(Map.of(A, ErrorCode.REBALANCE_IN_PROGRESS, B, ErrorCode.NONE), NOW));
    assertEquals(Map.of(A, 2L), queue.next());
    assertDone(queue.onAnswer(Map.of(A, ErrorCode.NONE), NOW), first, second);
  }

  @Test
  void refusedOffsetFailsItsCommitAndNoOther() {
    queue.add(Map.of(A, 1L, B, 1L), NOW);
    queue.next();
    Map<TopicPartition, ErrorCode> answer =
        Map.of(A, ErrorCode.TOPIC_AUTHORIZATION_FAILED, B, ErrorCode.NONE);
    assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED, failure(queue.onAnswer(answer, NOW)));
    assertEquals(Map.of(), queue.next());
  }

  @Test
  void offsetsOfPartitionsThatHaveMovedAreNotSentAgain() {
    queue.add(Map.of(A, 1L), NOW);
    long other = queue.add(Map.of(B, 1L), NOW);
    queue.next();
    assertEquals(ErrorCode.ILLEGAL_GENERATION, failure(queue.drop(List.of(A), NOW)));
    assertDone(queue.onAnswer(Map.of(), NOW));
    assertEquals(Map.of(B, 1L), queue.next());
    assertDone(queue.onAnswer(Map.of(B, ErrorCode.NONE), NOW), other);
  }

  @Test
  void commitFailsAfterItsTimeAndItsOffsetsAreStillTried() {
    queue.add(Map.of(A, 1L), NOW);
    queue.next();
    long late = NOW + CommitQueue.TIMEOUT_MS;
    assertEquals(ErrorCode.REQUEST_TIMED_OUT, failure(queue.onAnswer(Map.of(), late)));
    assertEquals(Map.of(A, 1L), queue.next());
  }

  /** The coordinator writes a request as one batch, and refuses those that are too large. */
  @Test
  void offsetsOfThousandsOfPartitionsAreCommittedInSeveralRequests() {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    for (int i = 0; i < 12_000; i++) {
      offsets.put(new TopicPartition("orders", i), 1L + i);
    }
    long all = queue.add(offsets, NOW);
    Map<TopicPartition, Long> sent = new HashMap<>();
    for (int i = 1; i <= 3; i++) {
      Map<TopicPartition, Long> next = queue.next();
      assertTrue(next.size() <= CommitQueue.MAX_OFFSETS, next.size() + " offsets");
      sent.putAll(next);
      Map<TopicPartition, ErrorCode> answer = new HashMap<>();
      next.keySet().forEach(partition -> answer.put(partition, ErrorCode.NONE));
      List<CommitQueue.Done> done = queue.onAnswer(answer, NOW);
      if (i == 3) {
        assertDone(done, all);
      } else {
        assertDone(done);
      }
    }
    assertEquals(offsets, sent);
  }

  @Test
  void numberOfCommitsHasALimit() {
    for (int i = 0; i < CommitQueue.MAX_COMMITS; i++) {
      queue.add(Map.of(A, (long) i), NOW);
    }
    assertThrows(IllegalStateException.class, () -> queue.add(Map.of(A, 1L), NOW));
  }
}
