package io.gofka.log.compact;

import io.gofka.common.OffsetRange;
import io.gofka.protocol.record.RawRecords;
import io.gofka.protocol.record.RecordBatch;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Tells which records of a range have survived the compaction of another replica. */
public final class SurvivingRecords {
  private final OffsetRange offsets;
  private final NavigableMap<Long, RecordBatch> byLastOffset = new TreeMap<>();

  /**
   * @param batches all that the other replica has at these offsets
   */
  public SurvivingRecords(OffsetRange offsets, List<RecordBatch> batches) {
    this.offsets = offsets;
    batches.forEach(batch -> byLastOffset.put(batch.lastOffset(), batch));
  }

  /** For the records of an own batch. Records outside the range count as survivors. */
  public Predicate<RawRecords> of(RecordBatch own) {
    Set<Long> surviving = new HashSet<>();
    for (RecordBatch other : byLastOffset.tailMap(own.baseOffset()).values()) {
      if (other.baseOffset() > own.lastOffset()) {
        break;
      }
      if (!RawRecords.areReadable(other)) {
        return each -> true;
      }
      try (RawRecords each = new RawRecords(other)) {
        while (!other.isControl() && each.next()) {
          surviving.add(each.offset());
        }
      }
    }
    return each -> !offsets.contains(each.offset()) || surviving.contains(each.offset());
  }
}
