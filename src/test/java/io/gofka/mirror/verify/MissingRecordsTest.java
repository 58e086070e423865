package io.gofka.mirror.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Header;
import io.gofka.client.value.StoredRecord;
import io.gofka.mirror.verify.CommittedLog.Entry;
import io.gofka.mirror.verify.MissingRecords.Rules;
import io.gofka.mirror.verify.Verification.Side;
import io.gofka.support.InCi;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The judge is a model that knows where the promotion was. */
class MissingRecordsTest {
  private static final Rules PLAIN = new Rules(false, true, 0, 2, any -> false);
  private static final Rules COMPACTED = new Rules(true, false, 0, 2, any -> false);
  private static final Rules EXPIRING = new Rules(true, false, 0, 2, any -> true);

  private long clockMs;

  /** What a consumer of committed records gets, and the markers. */
  private final class Log {
    final List<Entry> entries = new ArrayList<>();
    long start;
    long end;

    void add(long producerId, boolean isTransactional, String key, String value) {
      append(
          producerId,
          isTransactional,
          clockMs++,
          key.getBytes(UTF_8),
          value == null ? null : value.getBytes(UTF_8),
          List.of());
    }

    void append(
        long producerId,
        boolean isTransactional,
        long timestampMs,
        byte[] key,
        byte[] value,
        List<Header> headers) {
      var record = new StoredRecord("t", 0, end, timestampMs, key, value, headers);
      entries.add(new Entry(end++, producerId, isTransactional, Optional.of(record)));
    }

    void recover(StoredRecord record) {
      List<Header> headers = new ArrayList<>(record.headers());
      headers.add(Origin.of(record).header());
      append(200, false, record.timestampMs(), record.key(), record.value(), headers);
    }

    void recoverFrom(Log source, Rules rules) {
      var missing = new MissingRecords(source.view(), view(), rules);
      missing.skipUnsure();
      missing.tombstones().forEach(this::recover);
      missing.records().forEach(this::recover);
    }

    void addMarker(long producerId) {
      entries.add(new Entry(end++, producerId, true, Optional.empty()));
    }

    /** Producer 0 of the three has no transactions. All transactions are committed. */
    void write(Random random, long firstProducerId, int count) {
      write(random, firstProducerId, count, () -> "v" + clockMs);
    }

    void write(Random random, long firstProducerId, int count, Supplier<String> values) {
      for (int i = 0; i < count; i++) {
        int producer = random.nextInt(3);
        if (producer > 0 && random.nextInt(3) == 0) {
          addMarker(firstProducerId + producer);
        } else {
          add(firstProducerId + producer, producer > 0, "k" + random.nextInt(8), values.get());
        }
      }
      addMarker(firstProducerId + 1);
      addMarker(firstProducerId + 2);
    }

    /** The promotion aborts the open transactions. */
    Log promotedAt(long offset) {
      var copy = new Log();
      copy.end = offset;
      entries.stream().filter(it -> it.offset() < offset).forEach(copy.entries::add);
      for (long producerId = 1; producerId <= 2; producerId++) {
        long id = producerId;
        long lastMarker =
            copy.entries.stream()
                .filter(it -> it.producerId() == id && it.record().isEmpty())
                .mapToLong(Entry::offset)
                .max()
                .orElse(-1);
        if (copy.entries.removeIf(it -> it.producerId() == id && it.offset() > lastMarker)) {
          copy.addMarker(id);
        }
      }
      return copy;
    }

    void compactBefore(long offset) {
      Map<String, Long> last = new HashMap<>();
      records().stream()
          .filter(it -> it.offset() < offset)
          .forEach(it -> last.put(key(it), it.offset()));
      entries.removeIf(
          it ->
              it.record()
                  .filter(record -> last.getOrDefault(key(record), -1L) > record.offset())
                  .isPresent());
    }

    void expireTombstonesBefore(long offset) {
      compactBefore(offset);
      entries.removeIf(
          it -> it.offset() < offset && it.record().filter(one -> one.value() == null).isPresent());
    }

    List<StoredRecord> records() {
      return entries.stream().flatMap(it -> it.record().stream()).toList();
    }

    CommittedLog view() {
      List<Entry> now = List.copyOf(entries);
      return new CommittedLog(
          start, end, from -> now.stream().filter(it -> it.offset() >= from).iterator());
    }
  }

  private static String key(StoredRecord record) {
    return new String(record.key(), UTF_8);
  }

  private static List<String> values(Iterable<StoredRecord> records) {
    List<String> values = new ArrayList<>();
    records.forEach(it -> values.add(new String(it.value(), UTF_8)));
    return values;
  }

  private static Map<String, String> table(List<StoredRecord> records) {
    Map<String, String> table = new TreeMap<>();
    records.forEach(
        it ->
            table.compute(
                key(it), (key, old) -> it.value() == null ? null : new String(it.value(), UTF_8)));
    return table;
  }

  @Test
  void committedRecordsArriveOnceAndNoNewerValueIsOverwritten() {
    for (int seed = 0; seed < 5_000; seed++) {
      var random = new Random(seed);
      Rules rules = seed % 2 == 0 ? PLAIN : COMPACTED;
      var source = new Log();
      source.write(random, 0, random.nextInt(30));
      Log here = source.promotedAt(random.nextLong(source.end + 1));
      int copied = here.records().size();
      here.write(random, 100, random.nextInt(10));
      List<StoredRecord> wanted = new ArrayList<>(source.records());
      wanted.addAll(here.records().subList(copied, here.records().size()));

      // The first two runs fail for any of their records.
      for (int run = 0; run < 3; run++) {
        if (rules.compacts()) {
          source.compactBefore(random.nextLong(source.end + 1));
          here.compactBefore(random.nextLong(here.end + 1));
        }
        var missing = new MissingRecords(source.view(), here.view(), rules);
        for (StoredRecord record : missing.records()) {
          if (run == 2 || random.nextBoolean()) {
            here.recover(record);
          }
        }
      }

      String replay = "seed " + seed;
      if (rules.compacts()) {
        assertEquals(table(wanted), table(here.records()), replay);
      } else {
        assertEquals(
            values(wanted).stream().sorted().toList(),
            values(here.records()).stream().sorted().toList(),
            replay);
      }
      assertEquals(
          0, new MissingRecords(source.view(), here.view(), rules).offsets().getCount(), replay);
    }
  }

  @Test
  void keyWhoseTombstoneIsGoneHereStaysDeleted() {
    var source = new Log();
    source.add(0, false, "deleted", "old");
    source.add(0, false, "kept", "copied");
    source.add(0, false, "late", "uncopied");
    Log here = source.promotedAt(2);
    here.entries.remove(0);

    assertEquals(
        List.of("uncopied"),
        values(new MissingRecords(source.view(), here.view(), COMPACTED).records()));
  }

  @Test
  void recordsThatRetentionHasPassedAreCountedAndCanBeSkipped() {
    var source = new Log();
    List.of("a", "b", "c").forEach(value -> source.add(0, false, "k", value));
    Log here = source.promotedAt(1);
    here.add(100, false, "k", "new");
    here.start = 2;

    var missing = new MissingRecords(source.view(), here.view(), PLAIN);

    assertEquals(2, missing.oldCount());
    assertEquals(List.of("a", "b", "c"), values(missing.records()));
    missing.skipOld();
    assertEquals(List.of("c"), values(missing.records()));
  }

  @Test
  void keyIsUnsureIfRetentionMayHaveDeletedItsTombstoneHere() {
    var source = new Log();
    List.of("a", "b", "closed").forEach(key -> source.add(0, false, key, "v"));
    Log here = source.promotedAt(1);
    here.add(100, false, "closed", null);
    here.start = 2;

    var missing =
        new MissingRecords(source.view(), here.view(), new Rules(true, true, 0, 2, any -> false));
    missing.skipOld();

    assertEquals(1, missing.unsureCount());
    assertEquals("closed", key(missing.unsure(Side.SOURCE).iterator().next()));
  }

  @Test
  void valueThatMayBeACopyOrNewerIsUnsureUnlessTheSourceHasTheSame() {
    var source = new Log();
    List.of("first", "last").forEach(value -> source.add(0, false, "k", value));
    source.compactBefore(source.end);

    for (String value : List.of("own", "last")) {
      var here = new Log();
      here.add(100, false, "k", value);
      var missing = new MissingRecords(source.view(), here.view(), COMPACTED);
      assertEquals(value.equals("own") ? 1 : 0, missing.unsureCount(), value);
    }
  }

  @Test
  void keyThatADamagedSourceHasLostIsUnsureAndStays() {
    for (Rules rules : List.of(COMPACTED, EXPIRING)) {
      var source = new Log();
      source.add(0, false, "lost", "copied");
      source.add(0, false, "kept", "copied");
      Log here = source.promotedAt(2);
      source.entries.remove(0);

      var missing = new MissingRecords(source.view(), here.view(), rules);
      here.recoverFrom(source, rules);

      assertEquals(1, missing.unsureCount());
      assertEquals(rules.equals(EXPIRING) ? 1 : 0, missing.tombstoneCount());
      assertEquals(Map.of("lost", "copied", "kept", "copied"), table(here.records()));
    }
  }

  @Test
  @InCi
  void everyKeyGetsItsLastValueOrIsNamedAsUnsure() {
    int recoveredDeletions = 0;
    int unsureKeys = 0;
    for (int seed = 0; seed < 5_000; seed++) {
      var random = new Random(seed);
      Supplier<String> values =
          () -> {
            clockMs = random.nextLong(1L << 50); // Producers choose the timestamps.
            return random.nextInt(3) == 0 ? null : "v" + clockMs;
          };
      var source = new Log();
      source.write(random, 0, random.nextInt(30), values);
      Log here = source.promotedAt(random.nextLong(source.end + 1));
      int copied = here.records().size();
      here.write(random, 100, random.nextInt(10), values);
      List<StoredRecord> history = new ArrayList<>(source.records());
      history.addAll(here.records().subList(copied, here.records().size()));
      source.expireTombstonesBefore(random.nextLong(source.end + 1));
      here.expireTombstonesBefore(random.nextLong(here.end + 1));
      Map<String, String> before = table(here.records());

      var missing = new MissingRecords(source.view(), here.view(), EXPIRING);
      here.recoverFrom(source, EXPIRING);

      Map<String, String> wanted = table(history);
      for (StoredRecord tombstone : missing.tombstones()) {
        assertFalse(wanted.containsKey(key(tombstone)), "seed " + seed);
      }
      for (Side side : Side.values()) {
        missing.unsure(side).forEach(it -> wanted.compute(key(it), (key, any) -> before.get(key)));
      }
      assertEquals(wanted, table(here.records()), "seed " + seed);
      long end = here.end;
      here.recoverFrom(source, EXPIRING);
      assertEquals(end, here.end, "a second run appends nothing, seed " + seed);
      recoveredDeletions += missing.tombstoneCount() > 0 ? 1 : 0;
      unsureKeys += missing.unsureCount() > 0 ? 1 : 0;
    }
    assertTrue(recoveredDeletions > 0 && unsureKeys > 0);
  }

  @Test
  void noKeyIsUnsureUnlessATombstoneCanHaveExpired() {
    var source = new Log();
    source.add(0, false, "kept", "copied");
    Log here = source.promotedAt(1);
    source.add(0, false, "kept", "uncopied");
    source.add(0, false, "new", "uncopied");
    here.add(100, false, "own", "first");
    here.add(100, false, "own", "second");
    assertEquals(0, new MissingRecords(source.view(), here.view(), EXPIRING).unsureCount());

    here.compactBefore(here.end);

    assertEquals(0, new MissingRecords(source.view(), here.view(), COMPACTED).unsureCount());
    var missing = new MissingRecords(source.view(), here.view(), EXPIRING);
    assertEquals(1, missing.unsureCount());
    assertEquals("new", key(missing.unsure(Side.SOURCE).iterator().next()));
  }

  @Test
  void recoveredKeyThatTheSourceHasDeletedSinceIsUnsure() {
    var source = new Log();
    source.add(0, false, "a", "uncopied");
    source.add(0, false, "b", "uncopied");
    var here = new Log();
    here.add(100, false, "own", "new");
    here.recoverFrom(source, EXPIRING);
    source.add(0, false, "b", null);
    source.expireTombstonesBefore(source.end);

    var missing = new MissingRecords(source.view(), here.view(), EXPIRING);

    assertEquals("b", key(missing.unsure(Side.HERE).iterator().next()));
  }

  @Test
  void runsInBothDirectionsGiveEachSideEachRecordOnce() {
    for (int seed = 0; seed < 1_000; seed++) {
      var random = new Random(seed);
      var old = new Log();
      old.write(random, 0, random.nextInt(30));
      Log standby = old.promotedAt(random.nextLong(old.end + 1));
      standby.write(random, 100, random.nextInt(10));
      Set<String> all = new TreeSet<>(values(old.records()));
      all.addAll(values(standby.records()));

      boolean isOldFirst = random.nextBoolean();
      for (int run = 0; run < 4; run++) {
        if (isOldFirst == (run % 2 == 0)) {
          old.recoverFrom(standby, PLAIN);
        } else {
          standby.recoverFrom(old, PLAIN);
        }
      }

      for (Log log : List.of(old, standby)) {
        assertEquals(
            List.copyOf(all), values(log.records()).stream().sorted().toList(), "seed " + seed);
      }
    }
  }

  @Test
  void recordFromAnotherSourceHidesNoRecordAtTheSameOffset() {
    var other = new Log();
    other.add(0, false, "k", "same");
    var source = new Log();
    source.add(0, false, "k", "same");
    var here = new Log();

    here.recoverFrom(other, PLAIN);
    here.recoverFrom(source, PLAIN);

    assertEquals(List.of("same", "same"), values(here.records()));
  }

  @Test
  void valueThatAnApplicationWroteWithARecoveredRecordsHeadersIsNewer() {
    var source = new Log();
    source.add(0, false, "k", "first");
    var here = new Log();
    here.recoverFrom(source, COMPACTED);
    StoredRecord read = here.records().get(0);
    here.append(100, false, clockMs++, read.key(), "derived".getBytes(UTF_8), read.headers());
    source.add(0, false, "k", "second");

    here.recoverFrom(source, COMPACTED);

    assertEquals(Map.of("k", "derived"), table(here.records()));
  }
}
