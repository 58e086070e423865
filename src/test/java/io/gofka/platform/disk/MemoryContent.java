package io.gofka.platform.disk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/** The content of one file in memory: what is durable, and what was written since its last sync. */
final class MemoryContent {
  /** A write, or a truncation to {@code position} when there are no bytes. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Change(int position, byte[] bytes) {
    boolean isTruncation() {
      return bytes == null;
    }

    /** Zeros in place of its bytes, except for a start that the content has already. */
    Change zeroedIn(byte[] content) {
      int from = Math.min(position, content.length);
      int differing = Arrays.mismatch(bytes, 0, bytes.length, content, from, content.length);
      byte[] same = Arrays.copyOf(bytes, differing < 0 ? bytes.length : differing);
      return new Change(position, Arrays.copyOf(same, bytes.length));
    }

    /** Truncates, or writes the first {@code length} bytes. */
    byte[] applyTo(byte[] content, int length) {
      if (isTruncation()) {
        return Arrays.copyOf(content, Math.min(content.length, position));
      }
      byte[] changed = Arrays.copyOf(content, Math.max(content.length, position + length));
      System.arraycopy(bytes, 0, changed, position, length);
      return changed;
    }
  }

  private byte[] bytes;
  private byte[] durable;
  private final List<Change> changes = new ArrayList<>();
  // How large it was after each write since its last sync.
  private final List<Integer> sizes = new ArrayList<>();

  /** All of it is durable. */
  MemoryContent(byte[] bytes) {
    this.bytes = bytes;
    this.durable = bytes;
  }

  /** As the process sees it; not to be changed. */
  byte[] bytes() {
    return bytes;
  }

  void write(int position, byte[] written) {
    change(new Change(position, written), written.length);
    sizes.add(bytes.length);
  }

  void truncate(int size) {
    change(new Change(size, null), 0);
  }

  private void change(Change change, int length) {
    bytes = change.applyTo(bytes, length);
    changes.add(change);
  }

  void sync() {
    durable = bytes;
    changes.clear();
    sizes.clear();
  }

  /** From now on this is the content, and durable. */
  void set(byte[] content) {
    bytes = content;
    sync();
  }

  /** The power fails: of what was written since the last sync, chance keeps a part. */
  void losePower(RandomGenerator random) {
    set(random.nextInt(4) == 0 ? anyChanges(random) : anyEnd(random));
  }

  /** Each change whole, a part of it, its length without its bytes, or nothing. */
  private byte[] anyChanges(RandomGenerator random) {
    byte[] result = durable;
    for (Change change : changes) {
      int chance = random.nextInt(4);
      if (change.isTruncation()) {
        result = chance < 2 ? change.applyTo(result, 0) : result;
      } else if (chance == 0) {
        result = change.applyTo(result, change.bytes.length);
      } else if (chance == 1 && change.bytes.length > 0) {
        result = change.applyTo(result, random.nextInt(change.bytes.length));
      } else if (chance == 2) {
        result = change.zeroedIn(result).applyTo(result, change.bytes.length);
      }
    }
    return result;
  }

  /**
   * What was appended survives up to a random byte, sometimes with garbage at its end, or up to the
   * end of a write, or in any subset of its pages. If something else was changed, too, all of it
   * survives or nothing.
   */
  private byte[] anyEnd(RandomGenerator random) {
    int same = Arrays.mismatch(bytes, durable);
    if (same < 0) {
      return durable;
    }
    if (same < durable.length) {
      return random.nextBoolean() ? bytes : durable;
    }
    if (random.nextInt(3) == 0) {
      return Arrays.copyOf(bytes, earlierSize(same, random));
    }
    int kept = same + random.nextInt(bytes.length - same + 1);
    byte[] result = Arrays.copyOf(bytes, kept);
    if (random.nextBoolean()) {
      loseAnyPages(result, same, 1 << (4 + random.nextInt(8)), random);
      return result;
    }
    int garbage = Math.min(random.nextInt(40), kept - same);
    for (int i = kept - garbage; i < kept; i++) {
      result[i] = (byte) random.nextInt();
    }
    return result;
  }

  /** File systems write the size that a file had at some moment, after the bytes up to there. */
  private int earlierSize(int from, RandomGenerator random) {
    List<Integer> possible = new ArrayList<>(List.of(from));
    sizes.stream().filter(size -> size > from && size <= bytes.length).forEach(possible::add);
    return possible.get(random.nextInt(possible.size()));
  }

  private static void loseAnyPages(byte[] bytes, int from, int pageSize, RandomGenerator random) {
    for (int page = from; page < bytes.length; page = (page / pageSize + 1) * pageSize) {
      if (random.nextInt(3) == 0) {
        int end = Math.min(bytes.length, (page / pageSize + 1) * pageSize);
        Arrays.fill(bytes, page, end, (byte) 0);
      }
    }
  }
}
