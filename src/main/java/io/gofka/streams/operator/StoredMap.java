package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.streams.StateMap;
import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import io.gofka.streams.state.TimedState;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Supplier;

/** A {@link StateMap}. The rest of an entry's key is the name of the map, and the key in it. */
final class StoredMap<K, V> implements StateMap<K, V> {
  private final Supplier<TimedState> state;
  private final byte[] owner;
  private final byte[] name;
  private final Codec<K> keyCodec;
  private final Codec<V> valueCodec;

  /**
   * @param state throws when the map may not be used any more
   */
  StoredMap(
      Supplier<TimedState> state,
      byte[] owner,
      String name,
      Codec<K> keyCodec,
      Codec<V> valueCodec) {
    this.state = state;
    this.owner = owner;
    this.name =
        new Fields.Writer()
            .bytes(Objects.requireNonNull(name, "name").getBytes(StandardCharsets.UTF_8))
            .done();
    this.keyCodec = keyCodec;
    this.valueCodec = valueCodec;
  }

  private TimedKey stored(K key) {
    byte[] bytes = Datum.key(Objects.requireNonNull(key, "key"), keyCodec).bytes();
    return TimedKey.of(
        EntryKind.MAP_ENTRY, owner, new Fields.Writer().rest(name).rest(bytes).done());
  }

  @Override
  public V get(K key) {
    return Datum.valueOf(Datum.stored(state.get().get(stored(key)), valueCodec));
  }

  @Override
  public void put(K key, V value) {
    state
        .get()
        .put(stored(key), Datum.encode(Objects.requireNonNull(value, "value"), valueCodec), false);
  }

  @Override
  public void remove(K key) {
    state.get().delete(stored(key));
  }

  @Override
  public Iterable<Map.Entry<K, V>> entries() {
    return entries(all());
  }

  @Override
  public Iterable<Map.Entry<K, V>> entries(K from, K to) {
    return entries(KeyRange.of(stored(from).bytes(), stored(to).bytes()));
  }

  private Iterable<Map.Entry<K, V>> entries(KeyRange range) {
    return () ->
        new Iterator<>() {
          private final Iterator<TimedEntry> entries = state.get().scan(range).iterator();

          @Override
          public boolean hasNext() {
            return state.get() != null && entries.hasNext();
          }

          @Override
          public Map.Entry<K, V> next() {
            if (!hasNext()) {
              throw new NoSuchElementException();
            }
            TimedEntry entry = entries.next();
            byte[] rest = entry.key().rest();
            return Map.entry(
                Datum.storedKey(Arrays.copyOfRange(rest, name.length, rest.length), keyCodec)
                    .value(),
                Datum.decode(entry.value(), valueCodec));
          }
        };
  }

  private KeyRange all() {
    return KeyRange.beginningWith(TimedKey.of(EntryKind.MAP_ENTRY, owner, name).bytes());
  }

  @Override
  public void clear() {
    TimedState entries = state.get();
    entries.scan(all()).forEach(entry -> entries.delete(entry.key()));
  }
}
