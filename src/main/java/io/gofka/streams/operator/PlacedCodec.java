package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.client.CodecContext;
import io.gofka.client.GofkaException;
import io.gofka.client.Header;
import io.gofka.client.value.Codecs;
import io.gofka.client.value.RecordContext;
import io.gofka.client.value.SchemaIdHeader;
import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedTopic;
import java.util.List;
import java.util.function.Function;

/**
 * A codec that uses its context, with the topic that it is told. The methods here return other
 * codecs as they are.
 *
 * <p>A key keeps the topic where it was read or made, wherever it is stored: its bytes choose the
 * partition and find the state. A value is told the topic that it is stored in.
 *
 * @param ownTopic see {@link RecordContext#ownTopic}
 */
public record PlacedCodec<T>(Codec<T> codec, String topic, boolean isKey, String ownTopic)
    implements Codec<T> {
  private static final List<Header> INVALID_ID =
      List.of(SchemaIdHeader.VALUE.with(new byte[] {-1}));

  /** A topic that the application reads, and in whose subjects it registers nothing. */
  public static <K, V> TypedTopic<K, V> input(String application, TypedTopic<K, V> topic) {
    String own = application + "." + topic.name();
    return new TypedTopic<>(
        topic.name(),
        place(topic.key(), topic.name(), true, own),
        place(topic.value(), topic.name(), false, own),
        topic.partitioner());
  }

  public static <T> Codec<T> key(Codec<T> codec, String internalTopic) {
    return place(codec, internalTopic, true, internalTopic);
  }

  public static <T> Codec<T> value(Codec<T> codec, String internalTopic) {
    Codec<T> bare = codec instanceof PlacedCodec<T> placed ? placed.codec : codec;
    return place(bare, internalTopic, false, internalTopic);
  }

  private static <T> Codec<T> place(Codec<T> codec, String topic, boolean isKey, String ownTopic) {
    return Codecs.usesContext(codec) ? new PlacedCodec<>(codec, topic, isKey, ownTopic) : codec;
  }

  /** A codec that is made of one that is not placed yet, and places it where it is itself. */
  static <V, T> Codec<T> around(Codec<V> inner, Function<Codec<V>, Codec<T>> outer) {
    return new Codec<>() {
      @Override
      public byte[] encode(T value) {
        throw new IllegalStateException("the codec is not placed");
      }

      @Override
      public T decode(byte[] bytes) {
        throw new IllegalStateException("the codec is not placed");
      }

      @Override
      public byte[] encodeFor(CodecContext context, T value) {
        return outer.apply(value(inner, context.topic())).encode(value);
      }

      @Override
      public T decodeFrom(CodecContext context, byte[] bytes) {
        return outer.apply(value(inner, context.topic())).decode(bytes);
      }
    };
  }

  /**
   * An input record with the ids of its schemas as prefixes. State keeps no headers, and a header
   * would outlive the value that it describes.
   */
  public static StoredRecord withIdsInData(StoredRecord record, TypedTopic<?, ?> topic) {
    StoredRecord keyed = hasSchema(topic.key()) ? SchemaIdHeader.KEY.movedIntoData(record) : record;
    if (!(topic.value() instanceof PlacedCodec<?> values)
        || SchemaIdHeader.VALUE.valueIn(keyed.headers()) == null) {
      return keyed;
    }
    StoredRecord moved = SchemaIdHeader.VALUE.movedIntoData(keyed);
    return hasSchema(values) || values.readsIdAsPrefix(moved.value()) ? moved : keyed;
  }

  /**
   * Whether the codec takes a value's schema id from a header or else from a prefix, as Confluent's
   * deserializers do. A codec that accepts an invalid header would take the prefix for data.
   */
  private boolean readsIdAsPrefix(byte[] prefixed) {
    return prefixed != null && !decodes(prefixed, INVALID_ID) && decodes(prefixed, List.of());
  }

  private boolean decodes(byte[] bytes, List<Header> headers) {
    try {
      Datum.decodeOrNull(bytes, withHeaders(this, headers), () -> "a value");
      return true;
    } catch (GofkaException.BadData unreadable) {
      return false;
    }
  }

  private static boolean hasSchema(Codec<?> codec) {
    return codec instanceof PlacedCodec<?> placed && Codecs.hasSchema(placed.codec);
  }

  /** To decode a record that has these headers. */
  public static <T> Codec<T> withHeaders(Codec<T> codec, List<Header> headers) {
    return codec instanceof PlacedCodec<T> placed
        ? Codecs.of(bytes -> placed.codec.decodeFrom(placed.context(headers), bytes), codec::encode)
        : codec;
  }

  @Override
  public byte[] encode(T value) {
    RecordContext context = context(List.of());
    byte[] bytes = codec.encodeFor(context, value);
    byte[] id = SchemaIdHeader.VALUE.valueIn(context.headers());
    byte[] prefixed = id == null || isKey ? null : SchemaIdHeader.joined(id, bytes);
    return readsIdAsPrefix(prefixed) ? prefixed : bytes;
  }

  @Override
  public T decode(byte[] bytes) {
    return codec.decodeFrom(context(List.of()), bytes);
  }

  private RecordContext context(List<Header> headers) {
    return new RecordContext(topic, isKey, headers).keptUnder(ownTopic);
  }
}
