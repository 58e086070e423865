package io.gofka.chaos.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.TopicPartition;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CheckerTest {
  private static final TopicPartition ORDERS_0 = new TopicPartition("orders", 0);
  private static final long START_MS = 1_000;

  private final Checker checker = new Checker();
  private long nowMs = START_MS;

  private void sendAndAck(long number, long offset) {
    checker.onSent("shop", number, "orders", nowMs);
    checker.onAcked("shop", number, ORDERS_0, offset, nowMs);
  }

  private void read(long number, long offset) {
    checker.onRead("shop", number, ORDERS_0, offset);
  }

  /** Asks for what is late, as every second, of a log with these offsets. */
  private void ask(long start, long end) {
    nowMs += 1_000;
    Map<TopicPartition, Long> late = checker.late(nowMs);
    late.forEach((partition, next) -> checker.onRange(partition, next, start, end, nowMs));
  }

  @Test
  void recordsThatAreReadAreNeitherLostNorRepeated() {
    sendAndAck(0, 0);
    read(0, 0);
    checker.onSent("shop", 1, "orders", nowMs);
    read(1, 1); // Consumers can be faster than the acknowledgement.
    checker.onAcked("shop", 1, ORDERS_0, 1, nowMs);
    ask(0, 2);
    assertEquals(2, checker.acked());
    assertEquals(0, checker.lost());
    assertEquals(0, checker.duplicates());
    assertEquals(0, checker.unread());
  }

  @Test
  void recordThatIsOnlyLateIsNotLost() {
    sendAndAck(0, 0);
    for (int second = 0; second < 100; second++) {
      ask(0, 1);
    }
    assertEquals(0, checker.lost());
    read(0, 0);
    assertEquals(0, checker.unread());
  }

  @Test
  void recordIsLostWhenALaterOneWasReadAndItWasNot() {
    sendAndAck(0, 0);
    sendAndAck(1, 1);
    read(1, 0); // The log has another record in its place.
    read(2, 1);
    ask(0, 2);
    assertEquals(1, checker.lost());
    assertEquals(0, checker.unread());
  }

  @Test
  void recordIsLostWhenThePartitionEndsBeforeItAndStaysSo() {
    sendAndAck(0, 7);
    ask(0, 7);
    assertEquals(0, checker.lost(), "a new leader may not know its end yet");
    ask(0, 8);
    ask(0, 7);
    assertEquals(0, checker.lost());
    while (nowMs < START_MS + 3_000 + Checker.SHORT_MS) {
      ask(0, 7);
    }
    assertEquals(1, checker.lost());
  }

  @Test
  void deletedRecordIsNotLost() {
    sendAndAck(0, 0);
    sendAndAck(1, 5);
    read(1, 5);
    ask(5, 6);
    assertEquals(0, checker.lost());
    assertEquals(0, checker.unread());
  }

  @Test
  void recordThatIsStoredTwiceIsADuplicate() {
    sendAndAck(0, 0);
    read(0, 0);
    read(0, 1);
    assertEquals(1, checker.duplicates());
  }

  @Test
  void readerThatBeginsAgainSeesNoDuplicates() {
    sendAndAck(0, 0);
    sendAndAck(1, 1);
    read(0, 0);
    checker.onReadingBegins("orders");
    read(0, 0);
    read(1, 1);
    assertEquals(0, checker.duplicates());
    assertEquals(0, checker.lost());
  }

  private void sendAndRead(int firstNumber, int firstOffset, int count) {
    for (int i = 0; i < count; i++) {
      sendAndAck(firstNumber + i, firstOffset + i);
      read(firstNumber + i, firstOffset + i);
    }
  }

  @Test
  void recordsThatWereReadAreLostWhenOthersReplaceThemAndThoseAreNot() {
    sendAndRead(0, 0, 10);
    sendAndRead(10, 4, 2);
    ask(0, 6);
    assertEquals(6, checker.lost());
    assertEquals(0, checker.duplicates());
  }

  @Test
  void truncationIsNoticedByAReaderThatBeginsAfterIt() {
    sendAndRead(0, 0, 10);
    checker.onReadingBegins("orders");
    read(3, 3);
    sendAndRead(10, 4, 2);
    assertEquals(6, checker.lost());
  }

  @Test
  void recordsThatComeBackAreNeitherLostNorRepeated() {
    sendAndRead(0, 0, 5);
    sendAndRead(5, 2, 1);
    for (int number = 2; number < 5; number++) {
      read(number, number);
    }
    assertEquals(1, checker.lost());
    assertEquals(0, checker.duplicates());
  }

  @Test
  void truncationIsNoticedWithoutNewRecordsWhenTheEndStaysTooLow() {
    sendAndRead(0, 0, 10);
    for (long endMs = nowMs + Checker.SHORT_MS + 2_000; nowMs < endMs; nowMs += 1_000) {
      assertEquals(0, checker.lost());
      checker.quiet().forEach((partition, next) -> checker.onRange(partition, next, 0, 7, nowMs));
    }
    assertEquals(3, checker.lost());
  }

  @Test
  void readerBeginsAgainWithTheOldestRecordThatWasNotRead() {
    checker.onSent("shop", 0, "orders", 500);
    checker.onSent("shop", 1, "orders", 600);
    read(0, 0);
    checker.onAcked("shop", 0, ORDERS_0, 0, nowMs);
    assertEquals(600, checker.readFromMs("orders", nowMs));
    assertEquals(nowMs, checker.readFromMs("payments", nowMs));
  }

  @Test
  void recordWithForgottenOffsetIsFoundAllTheSame() {
    sendAndAck(0, -1);
    ask(0, 3);
    assertEquals(0, checker.lost());
    read(0, 1);
    ask(0, 3);
    assertEquals(0, checker.unread());
    sendAndAck(1, -1);
    ask(0, 5);
    checker.onOther(ORDERS_0, 4);
    ask(0, 5);
    assertEquals(1, checker.lost());
  }

  @Test
  void recordsOfADeletedTopicAreNotLostAndTheNextOneBeginsAnew() {
    sendAndAck(0, 40);
    checker.onOther(ORDERS_0, 39);
    checker.onTopicGone("orders");
    assertEquals(0, checker.unread());
    sendAndAck(1, 0);
    read(1, 0);
    ask(0, 1);
    assertEquals(0, checker.lost());
    assertEquals(0, checker.unread());
  }

  @Test
  void whoeverSendsHasToWaitWhileTooManyRecordsAreOnTheirWay() {
    for (int number = 0; number < Checker.MOST_UNREAD; number++) {
      assertFalse(checker.isFull());
      checker.onSent("shop", number, "orders", nowMs);
    }
    assertTrue(checker.isFull());
    checker.onFailed("shop", 0);
    assertFalse(checker.isFull());
  }

  @Test
  void producerIsForgottenOnceItsLastRecordIsRead() {
    sendAndAck(0, 0);
    checker.forgetOthers(Set.of());
    ask(0, 1);
    assertEquals(1, checker.unread());
    read(0, 0);
    checker.forgetOthers(Set.of("shop"));
    read(0, 1);
    assertEquals(1, checker.duplicates());
    checker.forgetOthers(Set.of());
    read(0, 2);
    assertEquals(1, checker.duplicates(), "nothing is known of it any more");
  }
}
