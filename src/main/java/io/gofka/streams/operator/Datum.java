package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.client.Header;
import io.gofka.client.value.CodecFailures;
import io.gofka.client.value.Codecs;
import java.util.List;
import java.util.Objects;

/** A key or a value, as an object and as bytes. Each is made from the other when it is needed. */
public final class Datum<T> {
  private final Codec<T> codec;
  private T value;
  private byte[] bytes;

  private Datum(Codec<T> codec, T value, byte[] bytes) {
    this.codec = codec;
    this.value = value;
    this.bytes = bytes;
  }

  /** {@code null} for {@code null}. */
  public static <T> Datum<T> of(T value, Codec<T> codec) {
    return value == null ? null : new Datum<>(codec, value, null);
  }

  /** {@code null} for {@code null}. */
  public static <T> Datum<T> stored(byte[] bytes, Codec<T> codec) {
    return bytes == null ? null : new Datum<>(codec, null, bytes);
  }

  /**
   * A key of a user's topic. Its producer may write other bytes than the codec does, such as JSON
   * with spaces, so it is encoded again: state must find a key however it was written.
   */
  public static <T> Datum<T> inputKey(byte[] bytes, Codec<T> codec, List<Header> headers) {
    Datum<T> key = received(bytes, codec, headers);
    if (key != null && !isPlain(codec)) {
      key.bytes = null;
    }
    return key;
  }

  /** Of a record, and decoded at once. {@code null} for {@code null}. */
  public static <T> Datum<T> received(byte[] bytes, Codec<T> codec, List<Header> headers) {
    return bytes == null
        ? null
        : new Datum<>(codec, decode(bytes, PlacedCodec.withHeaders(codec, headers)), bytes);
  }

  /** Whether a codec has one form for each value, and shares no array with the value. */
  private static boolean isPlain(Object codec) {
    return codec == Codecs.STRING || codec == Codecs.INT64 || codec == Codecs.INT32;
  }

  public static <T> T valueOf(Datum<T> datum) {
    return datum == null ? null : datum.value();
  }

  public static byte[] bytesOf(Datum<?> datum) {
    return datum == null ? null : datum.bytes();
  }

  public T value() {
    if (value == null) {
      value = decode(bytes, codec);
    }
    return value;
  }

  public byte[] bytes() {
    if (bytes == null) {
      bytes = encode(value, codec);
    }
    return bytes;
  }

  public byte[] bytes(Codec<? super T> other) {
    return other == codec ? bytes() : encode(value(), other);
  }

  /** Of a copy, since a function may change a value that wraps the array, which is state. */
  public static <T> T decode(byte[] bytes, Codec<T> codec) {
    try {
      return Objects.requireNonNull(
          codec.decode(isPlain(codec) ? bytes : bytes.clone()), "the codec has returned null");
    } catch (Exception | AssertionError | LinkageError | StackOverflowError failure) {
      throw CodecFailures.toUser("a key or value can't be decoded", failure);
    }
  }

  public static <T> byte[] encode(T value, Codec<T> codec) {
    try {
      return Objects.requireNonNull(codec.encode(value), "the codec has returned null");
    } catch (Exception | AssertionError | LinkageError | StackOverflowError failure) {
      throw CodecFailures.toUser("a key or value can't be encoded", failure);
    }
  }
}
