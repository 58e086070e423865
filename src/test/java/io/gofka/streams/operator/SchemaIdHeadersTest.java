package io.gofka.streams.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.KafkaCodec;
import io.gofka.client.Topic;
import io.gofka.streams.StreamRecord;
import io.gofka.streams.Streams;
import io.gofka.streams.TestDriver;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.Test;

/** Kafka serdes that put the id of a value's schema in a header. */
class SchemaIdHeadersTest {
  private static final String HEADER = "__value_schema_id";
  private static final Topic<String, String> IN =
      Topic.of("in", Codec.string(), KafkaCodec.of(new IdToHeader(), new HeaderOrPrefix()));
  private static final Topic<String, String> ASKED = Topic.ofStrings("asked");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");

  private final Streams app = Streams.named("app");

  /** A value begins with its id, such as {@code #1}. */
  private static final class IdToHeader implements Serializer<String> {
    @Override
    public byte[] serialize(String topic, String value) {
      throw new IllegalArgumentException("no headers");
    }

    @Override
    public byte[] serialize(String topic, Headers headers, String value) {
      headers.add(HEADER, value.substring(0, 2).getBytes(UTF_8));
      return value.substring(2).getBytes(UTF_8);
    }
  }

  private static final class HeaderOrPrefix implements Deserializer<String> {
    @Override
    public String deserialize(String topic, byte[] data) {
      throw new IllegalArgumentException("no headers");
    }

    @Override
    public String deserialize(String topic, Headers headers, byte[] data) {
      Header id = headers.lastHeader(HEADER);
      String value = (id == null ? "" : new String(id.value(), UTF_8)) + new String(data, UTF_8);
      if (!value.startsWith("#")) {
        throw new IllegalArgumentException("unknown magic byte");
      }
      return value;
    }
  }

  private List<String> results() {
    var driver = TestDriver.start(app, Instant.EPOCH);
    driver.send(IN.record("k", "#1row"));
    driver.send(ASKED.record("k", "?"));
    return driver.take(OUT).stream().map(StreamRecord::value).toList();
  }

  @Test
  void tableKeepsTheId() {
    app.stream(ASKED).join(app.table(IN), String::concat).to(OUT);
    assertEquals(List.of("?#1row"), results());
  }

  @Test
  void newValueBehindARepartitionHasItsOwnId() {
    app.stream(ASKED);
    app.stream(IN)
        .map(value -> "#2new")
        .withCodec(KafkaCodec.of(new IdToHeader(), new HeaderOrPrefix()))
        .repartition("moved")
        .to(OUT);
    assertEquals(List.of("#2new"), results());
  }

  @Test
  void serdeThatIgnoresTheHeaderGetsNoPrefix() {
    var text = Topic.of("in", Codec.string(), KafkaCodec.of(Serdes.String()));
    app.stream(ASKED).join(app.table(text), String::concat).to(OUT);
    assertEquals(List.of("?row"), results());
  }
}
