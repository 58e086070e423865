package io.gofka.log;

import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RawRecords;
import io.gofka.protocol.record.RecordBatch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The table that a log stands for, which compaction must not change.
 *
 * @param values the last committed value of each key that is not deleted
 * @param undecided offsets of the records whose transaction has no marker
 */
public record KeyValues(SortedMap<String, String> values, SortedSet<Long> undecided) {
  private record Change(long offset, String key, Optional<String> value) {}

  /**
   * @param batches a whole log, whose records all have keys
   */
  public static KeyValues of(List<RecordBatch> batches) {
    SortedMap<Long, Change> committed = new TreeMap<>();
    Map<Long, List<Change>> open = new HashMap<>();
    for (RecordBatch batch : batches) {
      if (batch.recordsCount() == 0) {
        continue;
      }
      if (batch.isControl()) {
        List<Change> ended = open.remove(batch.producerId());
        if (ended != null
            && EndTxnMarker.in(batch).orElseThrow().type() == EndTxnMarker.Type.COMMIT) {
          ended.forEach(change -> committed.put(change.offset(), change));
        }
      } else if (batch.isTransactional()) {
        open.computeIfAbsent(batch.producerId(), id -> new ArrayList<>()).addAll(changes(batch));
      } else {
        changes(batch).forEach(change -> committed.put(change.offset(), change));
      }
    }
    KeyValues table = new KeyValues(new TreeMap<>(), new TreeSet<>());
    for (Change change : committed.values()) {
      table.values.compute(change.key(), (key, old) -> change.value().orElse(null));
    }
    open.values().forEach(changes -> changes.forEach(each -> table.undecided.add(each.offset())));
    return table;
  }

  public static List<String> keysOf(RecordBatch batch) {
    return changes(batch).stream().map(Change::key).toList();
  }

  private static List<Change> changes(RecordBatch batch) {
    List<Change> changes = new ArrayList<>();
    try (RawRecords records = new RawRecords(batch)) {
      while (records.next()) {
        List<byte[]> fields = records.fields();
        changes.add(
            new Change(
                records.offset(),
                text(fields.get(0)),
                Optional.ofNullable(fields.get(1)).map(KeyValues::text)));
      }
    }
    return changes;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
