package io.gofka.client;

import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;

/**
 * Kafka's own serializers as a {@link Codec}; needs {@code org.apache.kafka:kafka-clients}. They
 * get the topic and the headers, and may change the headers. Configure them before, and close them
 * yourself. One that blocks, to ask a registry for instance, needs threads that may block.
 */
public final class KafkaCodec<T> implements Codec<T> {
  private final Serializer<T> serializer;
  private final Deserializer<T> deserializer;

  private KafkaCodec(Serializer<T> serializer, Deserializer<T> deserializer) {
    this.serializer = Objects.requireNonNull(serializer, "serializer");
    this.deserializer = Objects.requireNonNull(deserializer, "deserializer");
  }

  public static <T> Codec<T> of(Serializer<T> serializer, Deserializer<T> deserializer) {
    return new KafkaCodec<>(serializer, deserializer);
  }

  public static <T> Codec<T> of(Serde<T> serde) {
    return of(serde.serializer(), serde.deserializer());
  }

  @Override
  public byte[] encode(T value) {
    return serializer.serialize(null, value);
  }

  @Override
  public T decode(byte[] bytes) {
    return deserializer.deserialize(null, bytes);
  }

  @SuppressWarnings("ReferenceEquality") // The very array, not one with equal bytes.
  @Override
  public byte[] encodeFor(CodecContext context, T value) {
    Headers headers = headersOf(context);
    byte[] bytes = serializer.serialize(context.topic(), headers, value);
    List<Header> toSend = context.headers();
    toSend.clear();
    headers.forEach(header -> toSend.add(new Header(header.key(), header.value())));
    return bytes == value ? bytes.clone() : bytes; // The caller may use its array again.
  }

  @Override
  public T decodeFrom(CodecContext context, byte[] bytes) {
    return deserializer.deserialize(context.topic(), headersOf(context), bytes);
  }

  private static Headers headersOf(CodecContext context) {
    Headers headers = new RecordHeaders();
    context.headers().forEach(header -> headers.add(header.name(), header.value()));
    return headers;
  }
}
