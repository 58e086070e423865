package io.gofka.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RawRecords;
import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A record with a number as its value, as a consumer with {@code read_committed} gets it. */
record CommittedRecord(long offset, String key, long value) {
  /** Open transactions count as aborted, as after a restore. */
  static List<CommittedRecord> in(List<RecordBatch> log) {
    Map<Long, EndTxnMarker.Type> outcomes = new HashMap<>();
    Deque<CommittedRecord> found = new ArrayDeque<>();
    for (int i = log.size() - 1; i >= 0; i--) {
      RecordBatch batch = log.get(i);
      if (batch.isControl()) {
        outcomes.put(batch.producerId(), EndTxnMarker.in(batch).orElseThrow().type());
      } else if (!batch.isTransactional()
          || outcomes.get(batch.producerId()) == EndTxnMarker.Type.COMMIT) {
        try (var records = new RawRecords(batch)) {
          if (records.next()) { // The programs write one record in each batch.
            List<byte[]> fields = records.fields();
            found.addFirst(
                new CommittedRecord(
                    records.offset(),
                    new String(fields.get(0), UTF_8),
                    Long.parseLong(new String(fields.get(1), UTF_8))));
          }
        }
      }
    }
    return List.copyOf(found);
  }
}
