package io.gofka.streams.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.streams.operator.Times;
import io.gofka.support.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TimedStateTest {
  private static final TopicPartition CHANGELOG = new TopicPartition("changelog", 0);

  /** Keys of which some begin with others, and have the bytes that are escaped. */
  private static final List<String> KEYS =
      List.of("", "00", "0000", "00ff", "01", "0100", "ff", "ffff");

  private record Place(long timeMs, String key) {
    static final Comparator<Place> ORDER =
        Comparator.comparingLong(Place::timeMs).thenComparing(Place::key);

    static Place of(TimedEntry entry) {
      return new Place(entry.key().timeMs(), HexFormat.of().formatHex(entry.key().key()));
    }

    TimedKey timed() {
      return TimedKey.of(EntryKind.HELD, HexFormat.of().parseHex(key), timeMs);
    }
  }

  /** A state with its batches and its store, beside a map that gets the same changes. */
  private static final class Model {
    private final Random random;
    private final Store store = new HeapStore();
    private final Journal journal = new Journal();
    private final BatchedState batches =
        new BatchedState(store.state(CHANGELOG), StateFormat.TIMED, journal, 100);
    private final TimedState state = new TimedState(batches);
    private final TreeMap<Place, Byte> expected = new TreeMap<>(Place.ORDER);
    private List<StateEntry> sealed = List.of();

    Model(Random random) {
      this.random = random;
    }

    private Place anyPlace() {
      return new Place(random.nextInt(600) - 300, KEYS.get(random.nextInt(KEYS.size())));
    }

    void step() {
      boolean isUndone = random.nextInt(4) == 0;
      Map<Place, Byte> before = isUndone ? new HashMap<>(expected) : Map.of();
      for (int changes = random.nextInt(60); changes > 0; changes--) {
        Place place = anyPlace();
        if (random.nextInt(4) > 0) {
          byte value = (byte) random.nextInt();
          state.put(place.timed(), new byte[] {value}, expected.put(place, value) == null);
        } else if (expected.remove(place) != null) {
          state.delete(place.timed());
        }
      }
      if (isUndone) {
        journal.undoStep();
        expected.clear();
        expected.putAll(before);
      }
      journal.keepStep();
    }

    /** The store gets only what the changelog has, as in a restore. */
    void commitAndSeal() {
      List<StoredRecord> changelog =
          sealed.stream()
              .filter(entry -> StateFormat.TIMED.isLogged(entry.key()))
              .map(
                  entry ->
                      new StoredRecord("", 0, 0, 0, entry.key().array(), entry.value(), List.of()))
              .toList();
      store.write(
          List.of(
              new StateWrite(
                  CHANGELOG,
                  StateFormat.TIMED.restore(changelog),
                  new Checkpoint(Uuids.ZERO, 0, 0))));
      batches.onStored();
      sealed = batches.seal();
      journal.onSealed();
    }

    void checkScan() {
      Place from = anyPlace();
      long toMs = from.timeMs() + random.nextInt(300);
      List<Map.Entry<Place, Byte>> found = new ArrayList<>();
      state
          .scan(TimedKey.between(EntryKind.HELD, from.timed().key(), from.timeMs(), toMs))
          .forEach(entry -> found.add(Map.entry(Place.of(entry), entry.value()[0])));
      assertEquals(
          expected.subMap(from, true, new Place(toMs, from.key()), true).entrySet().stream()
              .filter(entry -> entry.getKey().key().equals(from.key()))
              .toList(),
          found);
    }

    void expire(long beforeMs) {
      while (!expected.isEmpty() && expected.firstKey().timeMs() < beforeMs) {
        TimedEntry first = state.firstBefore(EntryKind.HELD, beforeMs);
        assertEquals(expected.pollFirstEntry(), Map.entry(Place.of(first), first.value()[0]));
        state.delete(first.key());
        journal.keepStep();
      }
      assertNull(state.firstBefore(EntryKind.HELD, beforeMs));
    }
  }

  @Test
  void batchesAndStoreTogetherAreOneMapByKeyAndByTime() {
    Seeds.of(1, 6, 3)
        .forEach(
            seed -> {
              var random = new Random(seed);
              var model = new Model(random);
              for (int i = 0; i < 300; i++) {
                model.step();
                model.checkScan();
                if (random.nextInt(8) == 0) {
                  model.commitAndSeal();
                }
                model.expire(random.nextInt(random.nextInt(60) == 0 ? 600 : 5) - 300);
              }
              model.expire(Times.FOREVER_MS);
            });
  }
}
