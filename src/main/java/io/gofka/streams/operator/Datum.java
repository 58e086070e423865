package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.Header;
import io.gofka.client.value.CodecFailures;
import io.gofka.client.value.Codecs;
import io.gofka.client.value.MissingPrimitives;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** A key or a value, as an object and as bytes. Each is made from the other when it is needed. */
public final class Datum<T> {
  private final Codec<T> codec;
  private boolean isKey;
  private T value;
  private byte[] bytes;
  private RuntimeException failure;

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

  /** As {@link #of}, with messages that speak of a key. */
  public static <T> Datum<T> key(T key, Codec<T> codec) {
    return asKey(of(key, codec));
  }

  /** As {@link #stored}, with messages that speak of a key. */
  public static <T> Datum<T> storedKey(byte[] bytes, Codec<T> codec) {
    return asKey(stored(bytes, codec));
  }

  /** A value that couldn't be computed. Reading it throws the failure. */
  static <T> Datum<T> failed(RuntimeException failure) {
    var datum = new Datum<T>(null, null, null);
    datum.failure = failure;
    return datum;
  }

  private static <T> Datum<T> asKey(Datum<T> datum) {
    if (datum != null) {
      datum.isKey = true;
    }
    return datum;
  }

  /**
   * A key of a user's topic. Its producer may write other bytes than the codec does, such as JSON
   * with spaces, so it is encoded again: state must find a key however it was written.
   */
  public static <T> Datum<T> inputKey(byte[] bytes, Codec<T> codec, List<Header> headers) {
    Datum<T> key = asKey(received(bytes, codec, headers, "the record's key"));
    if (key != null && !isPlain(codec)) {
      key.bytes = null;
    }
    return key;
  }

  /** A value of a user's topic. {@code null} for a tombstone, also if the codec makes it one. */
  public static <T> Datum<T> inputValue(byte[] bytes, Codec<T> codec, List<Header> headers) {
    T value =
        decodeOrNull(bytes, PlacedCodec.withHeaders(codec, headers), () -> "the record's value");
    return value == null ? null : new Datum<>(codec, value, bytes);
  }

  /** A value of a repartition topic, decoded at once. {@code null} for {@code null}. */
  public static <T> Datum<T> received(byte[] bytes, Codec<T> codec, List<Header> headers) {
    return MissingPrimitives.asZero(() -> received(bytes, codec, headers, "the record's value"));
  }

  private static <T> Datum<T> received(
      byte[] bytes, Codec<T> codec, List<Header> headers, String what) {
    return bytes == null
        ? null
        : new Datum<>(
            codec, decodeRequired(bytes, PlacedCodec.withHeaders(codec, headers), what), bytes);
  }

  /** Whether a codec has one form for each value, and shares no array with the value. */
  @SuppressWarnings("ReferenceEquality") // These codecs are single objects.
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
      if (failure != null) {
        throw failure;
      }
      value = decode(bytes, codec, isKey);
    }
    return value;
  }

  public byte[] bytes() {
    if (bytes == null) {
      bytes = encode(value(), codec, isKey);
    }
    return bytes;
  }

  @SuppressWarnings("ReferenceEquality") // The very codec.
  public byte[] bytes(Codec<? super T> other) {
    return other == codec ? bytes() : encode(value(), other, isKey);
  }

  /** Decodes a value that the application has stored, maybe before its class got new fields. */
  public static <T> T decode(byte[] bytes, Codec<T> codec) {
    return decode(bytes, codec, false);
  }

  private static <T> T decode(byte[] bytes, Codec<T> codec, boolean isKey) {
    try {
      String what = isKey ? "a key of the state" : "a value of the state";
      return isPlain(codec)
          ? decodeRequired(bytes, codec, what)
          : MissingPrimitives.asZero(() -> decodeRequired(bytes, codec, what));
    } catch (GofkaException.BadData bad) {
      throw undecodableState(bad);
    }
  }

  /** Decodes a stored value that may be a tombstone. */
  public static <T> Optional<T> decodeOptional(byte[] bytes, Codec<T> codec) {
    try {
      return Optional.ofNullable(
          MissingPrimitives.asZero(() -> decodeOrNull(bytes, codec, () -> "a value of the state")));
    } catch (GofkaException.BadData bad) {
      throw undecodableState(bad);
    }
  }

  private static GofkaException.BadData undecodableState(GofkaException.BadData bad) {
    return new GofkaException.BadData(
        bad.getMessage(), new UndecodableStateException(bad.getCause()));
  }

  private static <T> T decodeRequired(byte[] bytes, Codec<T> codec, String what) {
    T value = decodeOrNull(bytes, codec, () -> what);
    if (value == null) {
      throw new GofkaException.BadData(
          what + " can't be decoded: the codec has returned null", null);
    }
    return value;
  }

  /**
   * Decodes a copy, since a function may change a value that wraps the array, which is state.
   *
   * @param what names the bytes in a message
   */
  public static <T> T decodeOrNull(byte[] bytes, Codec<T> codec, Supplier<String> what) {
    try {
      return bytes == null ? null : codec.decode(isPlain(codec) ? bytes : bytes.clone());
    } catch (Exception | AssertionError | LinkageError | StackOverflowError failure) {
      throw CodecFailures.toUser(what.get() + " can't be decoded", failure);
    }
  }

  public static <T> byte[] encode(T value, Codec<T> codec) {
    return encode(value, codec, false);
  }

  private static <T> byte[] encode(T value, Codec<T> codec, boolean isKey) {
    try {
      return Objects.requireNonNull(codec.encode(value), "the codec has returned null");
    } catch (Exception | AssertionError | LinkageError | StackOverflowError failure) {
      throw CodecFailures.toUser((isKey ? "a key" : "a value") + " can't be encoded", failure);
    }
  }
}
