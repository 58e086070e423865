package io.gofka.client.value;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A {@link KafkaRecord}: decodes key and value when they are first asked for, each once. Two
 * threads that ask at the same time may both decode.
 */
public final class TypedRecord<K, V> implements KafkaRecord<K, V> {
  private final StoredRecord stored;
  private final Codec<K> keyCodec;
  private final Codec<V> valueCodec;
  private K key;
  private V value;

  public TypedRecord(StoredRecord stored, Codec<K> keyCodec, Codec<V> valueCodec) {
    this.stored = stored;
    this.keyCodec = keyCodec;
    this.valueCodec = valueCodec;
  }

  /** The bytes, for dead letters and for the order of keys. */
  public StoredRecord stored() {
    return stored;
  }

  @Override
  public String topic() {
    return stored.topic();
  }

  @Override
  public int partition() {
    return stored.partition();
  }

  @Override
  public long offset() {
    return stored.offset();
  }

  @Override
  public Instant timestamp() {
    return Instant.ofEpochMilli(stored.timestampMs());
  }

  @Override
  public K key() {
    if (key == null && stored.key() != null) {
      key = decode(true, keyCodec, stored.key());
    }
    return key;
  }

  @Override
  public V value() {
    if (value == null && stored.value() != null) {
      value = decode(false, valueCodec, stored.value());
    }
    return value;
  }

  private <T> T decode(boolean isKey, Codec<T> codec, byte[] bytes) {
    try {
      var context = new RecordContext(stored.topic(), isKey, stored.headers());
      return Objects.requireNonNull(
          codec.decodeFrom(context, bytes), "the codec has returned null");
    } catch (Exception failure) { // Codecs in other languages throw checked ones, too.
      String what = isKey ? "key" : "value";
      throw CodecFailures.toUser("the " + what + " of " + place() + " can't be decoded", failure);
    }
  }

  private String place() {
    return stored.topic() + "-" + stored.partition() + "@" + stored.offset();
  }

  @Override
  public Optional<String> header(String name) {
    for (int i = stored.headers().size() - 1; i >= 0; i--) {
      Header header = stored.headers().get(i);
      if (header.name().equals(name)) {
        return Optional.ofNullable(header.value())
            .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
      }
    }
    return Optional.empty();
  }

  @Override
  public List<Header> headers() {
    return stored.headers();
  }

  @Override
  public String toString() {
    String keyText = stored.key() == null ? "" : " " + text(this::key, stored.key());
    return place()
        + keyText
        + ": "
        + (stored.value() == null ? "null" : text(this::value, stored.value()));
  }

  private static String text(Supplier<?> decoded, byte[] bytes) {
    try {
      Object item = decoded.get();
      return item instanceof byte[] ? bytes.length + " bytes" : String.valueOf(item);
    } catch (GofkaException unreadable) {
      return bytes.length + " unreadable bytes";
    }
  }
}
