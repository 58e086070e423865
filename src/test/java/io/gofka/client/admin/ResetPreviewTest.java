package io.gofka.client.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.OffsetReset.Change;
import io.gofka.client.TopicPartition;
import io.gofka.client.value.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ResetPreviewTest {
  private static final Instant TIME = Instant.parse("2026-01-01T09:14:27.5Z");

  private static ResetPreview preview(Map<Integer, Long> committed, Map<Integer, Long> targets) {
    return new ResetPreview(
        "billing",
        "orders",
        new Place.Ago(Duration.ofHours(2)),
        committed,
        Map.of(0, 100L, 1, 100L),
        targets);
  }

  private static String sentence(Map<Integer, Long> committed, Map<Integer, Long> targets) {
    return preview(committed, targets).sentence(Optional.of(TIME));
  }

  @Test
  void sentenceTellsWhatIsReadAgainOrSkipped() {
    assertEquals(
        "billing reads up to 12,480 records of orders again, from 2026-01-01T09:14Z",
        sentence(Map.of(0, 20_000L, 1, 500L), Map.of(0, 7_520L, 1, 500L)));
    assertEquals(
        "billing skips up to 1 record of orders, and goes on at 2026-01-01T09:14Z",
        sentence(Map.of(0, 200L), Map.of(0, 201L)));
    assertEquals(
        "billing reads up to 10 records of orders again, from 2026-01-01T09:14Z, and skips up to 5 records",
        sentence(Map.of(0, 200L, 1, 200L), Map.of(0, 190L, 1, 205L)));
    assertEquals("billing stays where it is in orders", sentence(Map.of(0, 200L), Map.of(0, 200L)));
    assertEquals(
        "billing has no offsets in orders yet, and begins at 2026-01-01T09:14Z",
        sentence(Map.of(), Map.of(0, 200L)));
  }

  @Test
  void recordsThatTheLogNoLongerHasAreNotSkipped() {
    assertEquals(
        "billing skips up to 50 records of orders, and goes on with new ones",
        preview(Map.of(0, 7L), Map.of(0, 150L)).sentence(Optional.empty()));
    assertEquals(
        "billing moves past deleted records of orders", sentence(Map.of(0, 7L), Map.of(0, 100L)));
  }

  @Test
  void partitionWithoutAnOffsetChangesFromItsBeginning() {
    assertEquals(
        List.of(new Change(new TopicPartition("orders", 1), 100, 150)),
        preview(Map.of(0, 200L), Map.of(0, 200L, 1, 150L))
            .changes()
            .map(PartitionReset::change)
            .toList());
  }
}
