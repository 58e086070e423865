package io.gofka.streams.task;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.value.CodecFailures;
import io.gofka.common.ShellCommand;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.StateFormat;
import io.gofka.streams.state.StoreException;
import io.gofka.streams.state.StoredState;
import io.gofka.streams.state.TimedKey;
import io.gofka.streams.topology.KeyedState;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Notices that a new key codec wouldn't find the stored keys: it can't read them, or writes them
 * back as other bytes.
 *
 * <p>Some codecs never read what they write, as for the keys of change data capture. So stored keys
 * count against a codec only if it reproduces the key of a current record.
 */
final class KeyCodecCheck<K> {
  private static final int KEYS_PER_SCAN = 8;
  private static final List<EntryKind> KINDS_WITH_KEYS =
      List.of(
          EntryKind.STATE,
          EntryKind.MAP_ENTRY,
          EntryKind.TIMER_NAME,
          EntryKind.OPEN_WINDOW,
          EntryKind.CLOSED_WINDOW,
          EntryKind.LEFT,
          EntryKind.RIGHT);

  private final KeyedState<K> state;
  private final TaskContext task;

  KeyCodecCheck(KeyedState<K> state, TaskContext task) {
    this.state = state;
    this.task = task;
  }

  /**
   * @param key of a current record
   * @return false when this key decides nothing, so that the next key is needed
   * @throws StoreException when the codec reproduces none of a sample of the stored keys
   */
  @SuppressWarnings("unchecked") // The description has checked the types.
  boolean check(Datum<?> key) {
    Codec<K> codec = state.keyCodec();
    // Input keys are stored as they came for this codec, also if they are no valid text.
    if (codec.equals(Codec.string()) || stored().scan(KeyRange.ALL, 1).isEmpty()) {
      return true;
    }
    Datum<K> typed = (Datum<K>) key;
    byte[] current = orNull(() -> Datum.encode(typed.value(), codec));
    if (current == null || !Arrays.equals(current, rewrite(current))) {
      return true;
    }
    byte[] received = typed.bytes(codec);
    if (!Arrays.equals(received, current)) {
      // The codec normalizes keys, or an earlier codec has left the record in a repartition topic.
      return isWrittenForItsText(received);
    }
    checkSampleAround(current);
    return true;
  }

  private void checkSampleAround(byte[] current) {
    boolean hasLostKeys = false;
    for (byte[] stored : sampleAround(current)) {
      byte[] rewritten = rewrite(stored);
      if (Arrays.equals(rewritten, stored) || isWrittenForItsText(stored)) {
        return;
      }
      // A codec may turn all that it can't read into one default key, and so reproduce that key.
      hasLostKeys |= !Arrays.equals(rewritten, current);
    }
    if (hasLostKeys) {
      throw new StoreException(
          "Task %s stops: the keys in %s were written by another codec, so their state wouldn't be found. Use a codec that writes the same bytes, give the state a new name, or compute everything again after: %s"
              .formatted(
                  task.id,
                  state.changelog(),
                  ShellCommand.of("gofka streams reset %s", task.layout().topology().name())),
          null);
    }
  }

  private StoredState stored() {
    return task.states.get(state.changelog()).stored();
  }

  /** The first keys, and the keys from the current key on. */
  private List<byte[]> sampleAround(byte[] current) {
    Stream<KeyRange> ranges =
        state.format() == StateFormat.TABLE
            ? Stream.of(KeyRange.ALL, new KeyRange(new Bytes(current), Optional.empty()))
            : KINDS_WITH_KEYS.stream().flatMap(kind -> rangesOf(kind, current));
    return ranges
        .flatMap(range -> stored().scan(range, KEYS_PER_SCAN).stream())
        .map(entry -> state.format().rowOf(entry.key()))
        .toList();
  }

  private static Stream<KeyRange> rangesOf(EntryKind kind, byte[] current) {
    KeyRange all = TimedKey.all(kind);
    return Stream.of(all, new KeyRange(TimedKey.of(kind, current).bytes(), all.to()));
  }

  private byte[] rewrite(byte[] key) {
    return orNull(() -> Datum.encode(Datum.decode(key, state.keyCodec()), state.keyCodec()));
  }

  /** A codec of strings may trim a key or fold its case on decoding, yet write it as it is. */
  @SuppressWarnings("unchecked") // The codec has just returned a string.
  private boolean isWrittenForItsText(byte[] key) {
    Codec<K> codec = state.keyCodec();
    return orNull(() -> Datum.decode(key, codec)) instanceof String
        && Arrays.equals(
            key, orNull(() -> Datum.encode((K) Datum.decode(key, Codec.string()), codec)));
  }

  /** {@code null} when the codec fails. */
  private static <T> T orNull(Supplier<T> coding) {
    try {
      return coding.get();
    } catch (GofkaException failure) {
      if (CodecFailures.isOutage(failure)) {
        throw failure;
      }
      return null;
    }
  }
}
