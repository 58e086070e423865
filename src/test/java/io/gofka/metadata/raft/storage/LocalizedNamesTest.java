package io.gofka.metadata.raft.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.HardState;
import io.gofka.metadata.raft.LogDamagedException;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.LogEntry.Kind;
import io.gofka.metadata.raft.Snapshot;
import io.gofka.metadata.raft.SnapshotMeta;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.core.RaftEffect.Persist;
import io.gofka.metadata.raft.storage.RaftStorage.Recovered;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.platform.disk.StoppingDisk;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Directories that builds before 0.1.0 wrote on a machine whose language has digits of its own. */
class LocalizedNamesTest {
  private static final int SEGMENT_BYTES = 250;
  private static final String PERSIAN = "۰۱۲۳۴۵۶۷۸۹";
  private static final String THAI = "๐๑๒๓๔๕๖๗๘๙";

  private long sequence;

  private static List<LogEntry> entries(long from, long end) {
    return LongStream.range(from, end)
        .mapToObj(index -> new LogEntry(1, index, Kind.DATA, payload("entry " + index)))
        .toList();
  }

  private static ByteBuf payload(String text) {
    return Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8));
  }

  private static Snapshot snapshot(long index) {
    ByteBuf content = payload("all up to " + index);
    VoterSet voters = VoterSet.of(new Voter("n1", Optional.empty(), new HostPort("h", 1)));
    return new Snapshot(new SnapshotMeta(index, 1, voters, content.readableBytes()), content);
  }

  /** Each call is a run of a node. */
  private void run(MemoryDisk disk, List<LogEntry> appended, Optional<Snapshot> snapshot)
      throws IOException {
    try (RaftStorage storage = RaftStorage.open(disk, SEGMENT_BYTES)) {
      Optional<HardState> vote = Optional.of(new HardState(1, Optional.empty()));
      for (LogEntry entry : appended) {
        storage.persist(
            List.of(
                new Persist(
                    sequence++, vote, OptionalLong.empty(), List.of(entry), Optional.empty())));
      }
      if (snapshot.isPresent()) {
        storage.persist(
            List.of(new Persist(sequence++, vote, OptionalLong.empty(), List.of(), snapshot)));
      }
    }
  }

  /** The same files under other names. */
  private static MemoryDisk renamed(MemoryDisk disk, UnaryOperator<String> name) {
    MemoryDisk result = new MemoryDisk();
    Map<String, byte[]> files = new TreeMap<>();
    disk.image().forEach((old, content) -> files.put(name.apply(old), content));
    result.restore(files);
    return result;
  }

  private static String in(String digits, String name) {
    StringBuilder result = new StringBuilder();
    name.chars()
        .forEach(c -> result.append(c >= '0' && c <= '9' ? digits.charAt(c - '0') : (char) c));
    return result.toString();
  }

  private static Recovered read(Disk disk) throws IOException {
    try (RaftStorage storage = RaftStorage.open(disk, SEGMENT_BYTES)) {
      return storage.recovered();
    }
  }

  private MemoryDisk written() throws IOException {
    MemoryDisk disk = new MemoryDisk();
    run(disk, entries(0, 30), Optional.of(snapshot(4)));
    return disk;
  }

  @Test
  void namesDontDependOnTheLanguageOfTheMachine() throws IOException {
    Locale before = Locale.getDefault();
    List<String> expected = written().list(Disk.ROOT);
    try {
      for (String tag : List.of("fa-IR", "ar-EG", "hi-IN-u-nu-deva", "th-TH-u-nu-thai", "tr-TR")) {
        Locale.setDefault(Locale.forLanguageTag(tag));
        assertEquals(expected, written().list(Disk.ROOT), tag);
      }
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  void mixtureOfNamesOpensWholeAfterACrashAtAnyMoment() throws IOException {
    MemoryDisk usual = written();
    Recovered expected = read(usual);
    assertEquals(30, expected.entries().size());
    assertTrue(usual.list(Disk.ROOT).size() > 6, usual.list(Disk.ROOT)::toString);
    SplittableRandom random = new SplittableRandom(11);
    for (int round = 0; round < 300; round++) {
      MemoryDisk mixture =
          renamed(
              usual, name -> in(List.of(PERSIAN, THAI, "0123456789").get(random.nextInt(3)), name));
      StoppingDisk stopping = new StoppingDisk(mixture);
      stopping.stopAfter(random.nextInt(20));
      try {
        assertEquals(expected, read(stopping));
      } catch (IOException crashed) {
        // The next start goes on.
      }
      if (random.nextBoolean()) {
        mixture.kill();
      } else {
        mixture.losePower(random);
      }
      assertEquals(expected, read(mixture), "round " + round);
      assertEquals(usual.list(Disk.ROOT), mixture.list(Disk.ROOT), "round " + round);
    }
  }

  @Test
  void latestSnapshotCountsWhateverItsDigits() throws IOException {
    MemoryDisk disk = written();
    disk.put(in(PERSIAN, "00000000000000000009.snapshot"), snapshotFile(9));
    assertEquals(9, read(disk).snapshot().orElseThrow().meta().index());
    assertEquals(
        1, disk.list(Disk.ROOT).stream().filter(name -> name.endsWith(".snapshot")).count());
  }

  private byte[] snapshotFile(long index) throws IOException {
    MemoryDisk disk = new MemoryDisk();
    run(disk, entries(0, index + 1), Optional.of(snapshot(index)));
    return disk.content(String.format(Locale.ROOT, "%020d.snapshot", index));
  }

  @Test
  void entriesThatWereReplacedUnseenAreSetAside() throws IOException {
    MemoryDisk disk = written();
    Recovered expected = read(disk);
    String second =
        disk.list(Disk.ROOT).stream()
            .filter(name -> name.endsWith(".entries"))
            .skip(1)
            .findFirst()
            .get();
    MemoryDisk other = new MemoryDisk();
    run(other, entries(0, 2), Optional.empty());
    byte[] stale = other.content("00000000000000000000.entries");
    disk.put(in(PERSIAN, second), stale);
    String between = "00000000000000000001.entries";
    disk.put(in(PERSIAN, between), stale);
    disk.put(in(THAI, second), new byte[0]);

    assertEquals(expected, read(disk));
    assertEquals(
        List.of(between + ".superseded", second + ".superseded"),
        disk.list(Disk.ROOT).stream().filter(name -> name.endsWith(".superseded")).toList());
    assertEquals(expected, read(disk));
  }

  @Test
  void missingFileIsStillNoticed() throws IOException {
    MemoryDisk disk = renamed(written(), name -> in(PERSIAN, name));
    List<String> segments =
        disk.list(Disk.ROOT).stream().filter(name -> name.endsWith(".entries")).toList();
    for (int missing : IntStream.range(3, segments.size()).toArray()) {
      MemoryDisk damaged = renamed(disk, name -> name);
      damaged.delete(segments.get(missing));
      assertThrows(LogDamagedException.class, () -> read(damaged), segments.get(missing));
    }
  }
}
