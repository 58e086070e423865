package io.gofka.client;

import io.gofka.client.value.Codecs;
import java.util.function.Function;

/**
 * Turns keys or values into bytes and back. Never sees {@code null}, and never returns it. What it
 * throws reaches the caller as {@link GofkaException.BadData}, unless the failure is temporary.
 *
 * <p>A codec that can't work now throws {@link GofkaException.Unavailable#inCodec}. Failures that
 * are caused by a connection, the lookup of a host or a timeout count as that, too. The caller gets
 * {@link GofkaException.Unavailable}, and a consumer tries the record again until the codec works,
 * whatever its {@link FailurePolicy} says.
 *
 * <p>Must be safe for several threads. It runs where a record is sent, and where {@link
 * KafkaRecord#key()} or {@link KafkaRecord#value()} is called first: one that blocks, for instance
 * to ask a schema registry, needs blocking handlers.
 */
public interface Codec<T> {
  byte[] encode(T value);

  T decode(byte[] bytes);

  /** UTF-8. */
  static Codec<String> string() {
    return Codecs.STRING;
  }

  /** As they are. */
  static Codec<byte[]> bytes() {
    return Codecs.BYTES;
  }

  /** 4 bytes, the highest first, as Kafka's {@code IntegerSerializer}. */
  static Codec<Integer> int32() {
    return Codecs.INT32;
  }

  /** 8 bytes, the highest first, as Kafka's {@code LongSerializer}. */
  static Codec<Long> int64() {
    return Codecs.INT64;
  }

  /**
   * JSON by Jackson. Times are ISO 8601 texts; unknown fields are ignored.
   *
   * @throws IllegalStateException when Jackson isn't on the class path; tells what to add
   */
  static <T> Codec<T> json(Class<T> type) {
    return Codecs.json(type);
  }

  /** A codec on top of this one. */
  default <R> Codec<R> map(Function<T, R> decode, Function<R, T> encode) {
    return Codecs.of(bytes -> decode.apply(decode(bytes)), item -> encode(encode.apply(item)));
  }
}
