package io.gofka.dashboard.area.message;

import static io.gofka.dashboard.area.message.StoredRecords.record;
import static io.gofka.dashboard.area.message.StoredRecords.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.Header;
import io.gofka.client.Topic;
import io.gofka.client.consume.DeadLetter;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.StoredRecord;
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
    var letter = record("k", "v", headers.toArray(Header[]::new));
    var back = RecordToSend.of(LetterOrigin.of(headers).orElseThrow().restore(letter)).encode(0);
    assertEquals("orders-3", back.topic() + "-" + back.partition());
    assertEquals(own, back.headers());
  }

  @Test
  void letterWithoutItsValueIsIncomplete() {
    assertEquals(false, LetterOrigin.isIncomplete(afterFailureIn("orders", List.of(), 0)));
    assertEquals(true, LetterOrigin.isIncomplete(afterFailureIn("orders", List.of(), 1)));
  }

  @ParameterizedTest
  @CsvSource({
    "kafka_dlt-original-, 0000000c",
    "kafka_original-, 0000000c",
    "__connect.errors., 3132",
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
