package io.gofka.client.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.gofka.client.Codec;
import io.gofka.client.KafkaCodec;
import io.gofka.client.Topic;
import java.util.List;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.Test;

/** Codecs that see their record, and those made of what users have. */
class CodecContextTest {
  public record Order(String orderId) {}

  private static final class Stamping implements Serializer<String>, Deserializer<String> {
    @Override
    public byte[] serialize(String topic, String text) {
      throw new AssertionError("it gets no headers");
    }

    @Override
    public byte[] serialize(String topic, Headers headers, String text) {
      headers.remove("type").add("type", topic.getBytes(UTF_8));
      return text.getBytes(UTF_8);
    }

    @Override
    public String deserialize(String topic, byte[] bytes) {
      throw new AssertionError("it gets no headers");
    }

    @Override
    public String deserialize(String topic, Headers headers, byte[] bytes) {
      String type = new String(headers.lastHeader("type").value(), UTF_8);
      headers.remove("type");
      return new String(bytes, UTF_8) + " " + type + " " + topic;
    }

    @Override
    public void configure(java.util.Map<String, ?> settings, boolean isKey) {}

    @Override
    public void close() {}
  }

  @Test
  void serializersOfKafkaSeeTopicAndHeadersAlsoBelowMap() {
    Codec<Order> codec =
        KafkaCodec.of(new Stamping(), new Stamping()).map(Order::new, Order::orderId);
    var record = Topic.of("orders", Codec.string(), codec).record(new Order("o-1"));
    var sent = RecordToSend.of(record.header("type", "old").header("from", "web")).encode(0);
    assertEquals("[from=web, type=orders]", sent.headers().toString());

    var stored = new StoredRecord("copy", 0, 0, 0, null, sent.value(), sent.headers());
    var read = new TypedRecord<>(stored, Codec.string(), codec);
    assertEquals(new Order("o-1 orders copy"), read.value());
    assertEquals(sent.headers(), read.headers());
  }

  @Test
  void ordinaryCodecsAreKnownToNeedNoContext() {
    assertFalse(Codecs.usesContext(Codec.json(Order.class).map(Order::orderId, Order::new)));
    assertTrue(Codecs.usesContext(KafkaCodec.of(new Stamping(), new Stamping())));
  }

  @Test
  void jsonFollowsTheMapperOfEitherJackson() {
    var second = new com.fasterxml.jackson.databind.json.JsonMapper();
    second.setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
    var third =
        tools.jackson.databind.json.JsonMapper.builder()
            .propertyNamingStrategy(tools.jackson.databind.PropertyNamingStrategies.SNAKE_CASE)
            .build();
    for (Object mapper : List.of(second, third)) {
      Codec<Order> codec = Codec.json(Order.class, mapper);
      byte[] bytes = codec.encode(new Order("o-1"));
      assertEquals("{\"order_id\":\"o-1\"}", new String(bytes, UTF_8));
      assertEquals(new Order("o-1"), codec.decode(bytes));
    }
    assertThrows(IllegalArgumentException.class, () -> Codec.json(Order.class, "mapper"));
  }
}
