package io.gofka.streams.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.TopicPartition;
import io.gofka.support.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both stores behave as sorted maps do, under random writes, drops, reads and restarts. */
class StoreContractTest {
  private static final Seeds SEEDS = Seeds.of(1, 3, 10).sharedBy(2);
  private static final int STEPS = 2_000;

  /** The ends of the order, and the place where signed bytes would be in another one. */
  private static final byte[] ALPHABET = {0, 1, 0x7f, (byte) 0x80, (byte) 0xff};

  private static final List<TopicPartition> CHANGELOGS =
      List.of(
          new TopicPartition("a", 0),
          new TopicPartition("a", 1),
          new TopicPartition("aa", 0),
          new TopicPartition("b", 70_000));

  @Test
  void storeOnTheHeapIsLikeTheModel() {
    SEEDS.forEach(
        seed -> {
          try (Store store = new HeapStore()) {
            new Run(seed, () -> store).toItsEnd();
          }
        });
  }

  @Test
  void storeInAFolderIsLikeTheModel(@TempDir Path parent) {
    UUID id = new UUID(1, 1);
    SEEDS.forEach(
        seed -> {
          try (var folder = StateFolder.open(parent.resolve("seed-" + seed), "shop", id)) {
            new Run(seed, () -> folder.store(id, 8 << 20)).toItsEnd();
          }
        });
  }

  private static final class Run {
    private final Random random;
    private final Supplier<Store> reopened;
    private final Map<TopicPartition, NavigableMap<Bytes, Bytes>> model = new HashMap<>();
    private final Map<TopicPartition, Checkpoint> checkpoints = new HashMap<>();

    /** Kept across drops, as a task does. */
    private final Map<TopicPartition, StoredState> states = new HashMap<>();

    private Store store;

    Run(long seed, Supplier<Store> reopened) {
      this.random = new Random(seed);
      this.reopened = reopened;
      CHANGELOGS.forEach(changelog -> model.put(changelog, new TreeMap<>()));
    }

    void toItsEnd() {
      for (int step = 0; step < STEPS; step++) {
        if (step % 400 == 0) {
          store = reopened.get();
          states.clear();
        } else if (random.nextInt(100) == 0) {
          drop(anyChangelog());
        } else {
          write();
        }
        assertEquals(checkpoints, store.checkpoints());
        compare(anyChangelog());
      }
    }

    private void drop(TopicPartition changelog) {
      store.drop(changelog);
      model.get(changelog).clear();
      checkpoints.remove(changelog);
    }

    private void write() {
      List<StateWrite> writes = new ArrayList<>();
      for (int i = random.nextInt(3); i > 0; i--) {
        TopicPartition changelog = anyChangelog();
        List<StateEntry> entries = new ArrayList<>();
        for (int j = random.nextInt(12); j > 0; j--) {
          Bytes key = anyBytes();
          Bytes value = random.nextInt(3) == 0 ? null : anyBytes();
          entries.add(new StateEntry(key, value == null ? null : value.array()));
          model.get(changelog).compute(key, (same, before) -> value);
        }
        checkpoints.put(
            changelog,
            new Checkpoint(
                new UUID(random.nextLong(), random.nextLong()),
                random.nextLong(),
                random.nextLong()));
        writes.add(new StateWrite(changelog, entries, checkpoints.get(changelog)));
      }
      store.write(writes);
    }

    private void compare(TopicPartition changelog) {
      StoredState state = states.computeIfAbsent(changelog, store::state);
      assertEquals(Optional.ofNullable(checkpoints.get(changelog)), state.checkpoint());

      Bytes key = anyBytes();
      assertEquals(
          model.get(changelog).get(key),
          Optional.ofNullable(state.get(key)).map(Bytes::new).orElse(null));

      var range =
          new KeyRange(key, random.nextBoolean() ? Optional.of(anyBytes()) : Optional.empty());
      int limit = random.nextBoolean() ? random.nextInt(5) : Integer.MAX_VALUE;
      assertEquals(
          model.get(changelog).tailMap(key, true).entrySet().stream()
              .filter(entry -> !range.endsBefore(entry.getKey()))
              .limit(limit)
              .toList(),
          state.scan(range, limit).stream()
              .map(entry -> Map.entry(entry.key(), new Bytes(entry.value())))
              .toList());
    }

    private TopicPartition anyChangelog() {
      return CHANGELOGS.get(random.nextInt(CHANGELOGS.size()));
    }

    private Bytes anyBytes() {
      byte[] bytes = new byte[random.nextInt(4)];
      for (int i = 0; i < bytes.length; i++) {
        bytes[i] = ALPHABET[random.nextInt(ALPHABET.length)];
      }
      return new Bytes(bytes);
    }
  }
}
