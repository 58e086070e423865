package io.gofka.tools.letters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.Header;
import io.gofka.client.Topic;
import io.gofka.client.consume.DeadLetter;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedRecord;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LetterOriginTest {
  private static List<Header> afterFailureIn(
      String topic, List<Header> headers, int timesTooLarge) {
    var failed = new StoredRecord(topic, 3, 17, 0, null, utf8("v"), headers);
    var letter = new DeadLetter(failed, new IllegalStateException("no stock"));
    return RecordToSend.of(letter.to(Topic.of("next", Codec.bytes(), Codec.bytes()), timesTooLarge))
        .encode(0)
        .headers();
  }

  @Test
  void letterThatFailedTwiceGoesToItsFirstTopicWithItsOwnHeaders() {
    List<Header> own = List.of(new Header("trace", new byte[] {-1}));
    List<Header> headers = afterFailureIn("retry", afterFailureIn("orders", own, 0), 0);
    assertEquals(
        Optional.of(new LetterOrigin("orders", OptionalLong.of(3))), LetterOrigin.of(headers));
    assertEquals(own, LetterOrigin.ownHeaders(headers));
  }

  private static byte[] utf8(String text) {
    return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
  }

  private static boolean isIncomplete(String key, String value, List<Header> headers) {
    var letter = new StoredRecord("dead", 0, 0, 0, utf8(key), utf8(value), headers);
    return LetterOrigin.isIncomplete(new TypedRecord<>(letter, Codec.bytes(), Codec.bytes()));
  }

  @Test
  void letterWithoutItsValueIsIncomplete() {
    assertEquals(false, isIncomplete(null, "v", afterFailureIn("orders", List.of(), 0)));
    assertEquals(true, isIncomplete(null, "", afterFailureIn("orders", List.of(), 1)));

    List<Header> ofShareGroup = List.of(new Header("__dlq.errors.topic", utf8("orders")));
    assertEquals(true, isIncomplete(null, null, ofShareGroup));
    assertEquals(true, isIncomplete(null, null, afterFailureIn("dlq.orders", ofShareGroup, 0)));
    assertEquals(false, isIncomplete("tombstone", null, ofShareGroup));
  }

  @ParameterizedTest
  @CsvSource({
    "kafka_dlt-original-, 0000000c",
    "kafka_original-, 0000000c",
    "__connect.errors., 3132",
    "__dlq.errors., 3132",
    "dead-letter-, 3132"
  })
  void headersOfOtherClientsAreRead(String prefix, String partition) {
    List<Header> headers =
        List.of(
            new Header(prefix + "topic", utf8("orders")),
            new Header(prefix + "partition", HexFormat.of().parseHex(partition)));
    LetterOrigin origin = LetterOrigin.of(headers).orElseThrow();
    assertEquals(new LetterOrigin("orders", OptionalLong.of(12)), origin.within(13));
    assertEquals(OptionalLong.empty(), origin.within(12).partition());
  }

  @Test
  void headerWithoutTheNameOfATopicIsNoOrigin() {
    List<Header> headers =
        List.of(
            new Header("dead-letter-topic", null), new Header("dead-letter-topic", utf8("a b")));
    assertEquals(Optional.empty(), LetterOrigin.of(headers));
  }
}
