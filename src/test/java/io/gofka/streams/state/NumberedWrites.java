package io.gofka.streams.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** Writes to two states whose content follows from their number, and a program that makes them. */
final class NumberedWrites {
  static final UUID IDENTITY = new UUID(1, 1);
  static final long MEMORY_BYTES = 8 << 20;
  static final TopicPartition LEFT = new TopicPartition("shop.left.changelog", 0);
  static final TopicPartition RIGHT = new TopicPartition("shop.right.changelog", 0);

  private static final int KEYS = 50_000;
  private static final int VALUE_BYTES = 500;
  private static final int ENTRIES = 20;

  private NumberedWrites() {}

  /** Writes to the folder that is named, until it is killed. */
  public static void main(String[] args) {
    try (var folder = StateFolder.open(Path.of(args[0]), "shop", UUID.randomUUID())) {
      Store store = folder.store(IDENTITY, MEMORY_BYTES);
      long first = next(store);
      for (long number = first; ; number++) {
        store.write(write(number));
        if (number == first + 500) { // 10 MB: more than the write buffers take.
          System.out.println("flushed");
        }
      }
    }
  }

  /** The number of the first write that the store lacks. */
  static long next(Store store) {
    return store.state(LEFT).checkpoint().map(Checkpoint::offset).orElse(0L);
  }

  static void writeUpTo(long end, Store store) {
    for (long number = next(store); number < end; number++) {
      store.write(write(number));
    }
  }

  static List<StateWrite> write(long number) {
    var random = new Random(number);
    List<StateWrite> writes = new ArrayList<>();
    for (TopicPartition changelog : List.of(LEFT, RIGHT)) {
      List<StateEntry> entries = new ArrayList<>();
      for (int i = 0; i < ENTRIES; i++) {
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        var key = new Bytes(ByteBuffer.allocate(4).putInt(random.nextInt(KEYS)).array());
        entries.add(new StateEntry(key, i == 0 ? null : value));
      }
      writes.add(
          new StateWrite(changelog, entries, new Checkpoint(Uuids.ZERO, number + 1, number)));
    }
    return writes;
  }

  /** The store has all writes up to its checkpoint, and nothing of later ones. */
  static void assertAtItsCheckpoint(Store store) {
    try (Store expected = new HeapStore()) {
      writeUpTo(next(store), expected);
      assertEquals(expected.checkpoints(), store.checkpoints());
      for (TopicPartition changelog : List.of(LEFT, RIGHT)) {
        assertEquals(hashes(expected, changelog), hashes(store, changelog));
      }
    }
  }

  private static Map<Bytes, Integer> hashes(Store store, TopicPartition changelog) {
    return new TreeMap<>(
        store.state(changelog).scan(KeyRange.ALL, KEYS).stream()
            .collect(
                Collectors.toMap(StateEntry::key, entry -> new Bytes(entry.value()).hashCode())));
  }
}
