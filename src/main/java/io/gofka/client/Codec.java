package io.gofka.client;

import io.gofka.client.value.Codecs;
import java.util.function.Function;

/**
 * Turns keys or values into bytes and back. Never sees {@code null}, and never returns it, except
 * that Streams takes an input value that is decoded to {@code null} for a tombstone. What it throws
 * reaches the caller as {@link GofkaException.BadData}, unless the failure is temporary.
 *
 * <p>A codec that can't work now throws {@link GofkaException.Unavailable#inCodec}. Failures that
 * are caused by a connection, the lookup of a host or a timeout count as that, too. The caller gets
 * {@link GofkaException.Unavailable}, and a consumer tries the record again until the codec works,
 * whatever its {@link FailurePolicy} says.
 *
 * <p>Must be safe for several threads. It runs where a record is sent, and where {@link
 * KafkaRecord#key()} or {@link KafkaRecord#value()} is called first: one that blocks needs blocking
 * handlers. Those for a {@link SchemaRegistry} never block an event loop.
 *
 * <p>While a codec can't work, {@code key()} and {@code value()} of a record from {@code read} or
 * {@code stream()} throw {@code Unavailable}, and the next call asks the codec again. Temporary
 * failures are retried with the default pauses, not with a policy's {@code backoff}.
 */
public interface Codec<T> {
  byte[] encode(T value);

  T decode(byte[] bytes);

  /**
   * What client and Streams call. Override it to see topic and headers, or to add headers. A codec
   * around another one passes the context on.
   */
  default byte[] encodeFor(CodecContext context, T value) {
    return encode(value);
  }

  /** As {@link #encodeFor}. */
  default T decodeFrom(CodecContext context, byte[] bytes) {
    return decode(bytes);
  }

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
   * JSON by Jackson 2, or by Jackson 3 where only that is there. Times are ISO 8601 texts; unknown
   * fields are ignored.
   *
   * <p>A field for whole numbers takes {@code 12}, {@code 12.0} and {@code 1e3}. A fraction such as
   * {@code 12.99}, or a number outside the field's range, is {@link GofkaException.BadData}.
   *
   * <p>A field of a primitive type that is missing or {@code null} in the JSON is {@link
   * GofkaException.BadData}, too. Give an optional field a type such as {@code Long}, which is read
   * as {@code null}. A missing primitive is accepted if the class has a default for it other than 0
   * or {@code false}, leaves it out by {@code @JsonInclude(NON_DEFAULT)}, or is read by a builder.
   * The state and the internal topics of Streams read it as 0 or {@code false}.
   *
   * @throws IllegalStateException when Jackson isn't on the class path; tells what to add
   */
  static <T> Codec<T> json(Class<T> type) {
    return Codecs.json(type);
  }

  /**
   * JSON as your mapper reads and writes it. A mapper reads {@code 12.99} into a {@code long} as
   * 12, unless you disable its {@code ACCEPT_FLOAT_AS_INT}, and may read a missing {@code long} as
   * 0.
   *
   * @param mapper an {@code ObjectMapper} of Jackson 2 or 3; the other one needn't be there
   */
  static <T> Codec<T> json(Class<T> type, Object mapper) {
    return Codecs.json(type, mapper);
  }

  /** JSON of a generic type: {@code Codec.json(new JsonType<List<Order>>() {})}. */
  static <T> Codec<T> json(JsonType<T> type) {
    return Codecs.json(type.type());
  }

  /** JSON of a generic type, as your mapper reads and writes it. */
  static <T> Codec<T> json(JsonType<T> type, Object mapper) {
    return Codecs.json(type.type(), mapper);
  }

  /** A codec on top of this one. */
  default <R> Codec<R> map(Function<T, R> decode, Function<R, T> encode) {
    return Codecs.map(this, decode, encode);
  }
}
