package io.gofka.cli.consume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedRecord;
import io.gofka.common.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** Partition 0 has the offsets 10 to 999, at the times 10 to 999; partition 1 has 0 to 99. */
class LastRecordsTest {
  private static final TopicPartition LONG = new TopicPartition("t", 0);
  private static final TopicPartition SHORT = new TopicPartition("t", 1);
  private static final OffsetRanges WHOLE =
      new OffsetRanges(Map.of(LONG, 10L, SHORT, 0L), Map.of(LONG, 1_000L, SHORT, 100L));

  private long offsetsRead;

  private List<String> last(long count, LongPredicate exists, LongUnaryOperator timeInShort) {
    var last = new LastRecords(WHOLE, count, 100_000);
    for (var next = last.nextRanges(); next.isPresent(); next = last.nextRanges()) {
      for (var end : next.get().ends().entrySet()) {
        for (long at = next.get().starts().get(end.getKey()); at < end.getValue(); at++) {
          offsetsRead++;
          long timeMs = end.getKey().equals(LONG) ? at : timeInShort.applyAsLong(at);
          var stored =
              new StoredRecord("t", end.getKey().partition(), at, timeMs, null, null, List.of());
          if (exists.test(at)) {
            last.add(new TypedRecord<>(stored, Codec.bytes(), Codec.bytes()));
          }
        }
      }
    }
    return last.takeAll().stream().map(each -> each.partition() + "@" + each.offset()).toList();
  }

  @Test
  void newestOfAllPartitionsComeOldestFirstAndLittleIsRead() {
    assertEquals(List.of("0@998", "1@98", "0@999", "1@99"), last(4, at -> true, at -> at + 900));
    assertTrue(offsetsRead < 30, offsetsRead + " offsets");
  }

  @Test
  void onePartitionMayHaveThemAll() {
    List<String> found = last(50, at -> true, at -> 0);
    assertEquals(List.of(50, "0@950", "0@999"), List.of(found.size(), found.get(0), found.get(49)));
  }

  @Test
  void gapsAreSearchedBackToTheStart() {
    assertEquals(
        List.of("1@5", "1@20", "0@20"),
        last(Long.MAX_VALUE, at -> at == 5 || at == 20, at -> at - 1));
  }

  @Test
  void withinAPartitionTheOffsetDecides() {
    assertEquals(List.of("1@98", "1@99"), last(2, at -> true, at -> 5_000 - at));
  }

  @Test
  void memoryIsBounded() {
    assertThrows(IllegalArgumentException.class, () -> last(1_000, at -> true, at -> 0));
  }
}
