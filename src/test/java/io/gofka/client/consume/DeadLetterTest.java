package io.gofka.client.consume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.Header;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.StoredRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeadLetterTest {
  private static final StoredRecord ORDER =
      new StoredRecord(
          "orders", 3, 7, 0, null, new byte[10], List.of(new Header("trace", new byte[1])));

  private static DeadLetter letterOf(StoredRecord record) {
    return new DeadLetter(record, new IllegalStateException("poison"));
  }

  private static StoredRecord stored(StoredRecord failed, String topic, int timesTooLarge) {
    var to = Topic.of(topic, Codec.bytes(), Codec.bytes());
    var sent = RecordToSend.of(letterOf(failed).to(to, timesTooLarge)).encode(0);
    return new StoredRecord(topic, 0, 0, 0, sent.key(), sent.value(), sent.headers());
  }

  private static StoredRecord through(StoredRecord failed, String... topics) {
    StoredRecord letter = failed;
    for (String topic : topics) {
      letter = stored(letter, topic, 0);
    }
    return letter;
  }

  /** As an operator does it, with all headers. */
  private static StoredRecord sentOn(StoredRecord letter, String topic) {
    return new StoredRecord(topic, 0, 0, 0, letter.key(), letter.value(), letter.headers());
  }

  private static List<String> headers(StoredRecord record, String name) {
    return record.headers().stream()
        .filter(header -> header.name().equals(name))
        .map(header -> new String(header.value(), StandardCharsets.UTF_8))
        .toList();
  }

  @Test
  void letterKnowsEveryTopicThatItHasComeThrough() {
    DeadLetter last = letterOf(through(ORDER, "a", "b", "c"));

    for (String topic : List.of("orders", "a", "b", "c")) {
      assertTrue(last.hasBeenIn(topic), topic);
    }
    assertFalse(last.hasBeenIn("d"));
  }

  @Test
  void letterThatIsSentOnToBeHandledAgainMayBecomeALetterAgain() {
    for (String topic : List.of("orders", "orders.again")) {
      assertFalse(letterOf(sentOn(through(ORDER, "dead"), topic)).hasBeenIn("dead"));
      assertFalse(letterOf(sentOn(through(ORDER, "retry", "dead"), topic)).hasBeenIn("retry"));
    }
  }

  @Test
  void headersTellOfTheFirstAndTheLastFailureOnly() {
    StoredRecord letter = through(ORDER, "a", "b", "c");

    assertEquals(List.of("orders", "b"), headers(letter, "dead-letter-topic"));
    assertEquals(List.of("7", "0"), headers(letter, "dead-letter-offset"));
    assertEquals(List.of("orders,a,b,c"), headers(letter, "dead-letter-path"));
    assertEquals(1, headers(letter, "trace").size());
  }

  @Test
  void letterDoesNotGrowHoweverOftenItIsSentBack() {
    StoredRecord letter = through(ORDER, "dead");
    for (int i = 0; i < 50; i++) {
      letter = through(sentOn(letter, "orders"), "dead");
    }

    assertEquals(1 + 4 + 4, letter.headers().size());
  }

  @Test
  void letterThatOmitsEverythingStillTellsItsOriginAndIsNoTombstone() {
    StoredRecord bare = stored(through(ORDER, "a"), "b", 2);

    assertNull(bare.key());
    assertEquals(0, bare.value().length);
    assertEquals(List.of(), headers(bare, "trace"));
    assertEquals(List.of("a"), headers(bare, "dead-letter-topic"));
    assertTrue(letterOf(bare).hasBeenIn("orders"));
  }

  private static RecordToSend.EncodedRecord send(StoredRecord letter, String topic, byte[] value) {
    var to = Topic.of(topic, Codec.bytes(), Codec.bytes());
    return RecordToSend.of(to.record(letter.key(), value).headers(letter.headers())).encode(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void letterWithoutItsValueIsNotSentBackOverTheRealValue(int timesTooLarge) {
    StoredRecord letter = stored(ORDER, "dead", timesTooLarge);

    var refused =
        assertThrows(GofkaException.BadData.class, () -> send(letter, "orders", letter.value()));

    assertTrue(refused.getMessage().contains("partition 3, offset 7"), refused.getMessage());
    assertEquals(10, send(letter, "orders", ORDER.value()).value().length);
    assertEquals(0, send(letter, "archive", letter.value()).value().length);
  }

  @Test
  void letterWithoutItsValueIsNotSentToTheTopicOfItsFirstFailure() {
    StoredRecord letter = through(stored(ORDER, "retry", 1), "dead");

    assertThrows(GofkaException.BadData.class, () -> send(letter, "orders", letter.value()));
  }

  @Test
  void valueThatWasEmptyIsSentBack() {
    var empty = new StoredRecord("orders", 0, 0, 0, null, new byte[0], List.of());

    assertEquals(0, send(through(empty, "dead"), "orders", empty.value()).value().length);
  }

  @Test
  void policyStoresALetterWithoutItsValueInTheTopicOfAnEarlierFailure() {
    StoredRecord again = sentOn(through(ORDER, "dead"), "payments");

    assertEquals(List.of("payments"), headers(stored(again, "orders", 1), "dead-letter-topic"));
  }
}
