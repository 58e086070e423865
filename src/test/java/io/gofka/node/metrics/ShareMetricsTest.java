package io.gofka.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicPartition;
import io.gofka.coordinator.share.partition.message.MeasureShares.Event;
import io.gofka.coordinator.share.partition.message.MeasureShares.Measures;
import io.gofka.coordinator.share.partition.message.MeasureShares.Stopped;
import io.gofka.protocol.StoppedPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShareMetricsTest {
  static final ShareMetrics EXAMPLE =
      new ShareMetrics(
          List.of(
              new Measures(
                  Map.of(Event.DELIVERED, 20L, Event.ACCEPTED, 1L, Event.RELEASED, 2L),
                  Map.of("mail", 1L),
                  List.of()),
              Measures.NONE,
              new Measures(
                  Map.of(
                      Event.DELIVERED, 10L,
                      Event.REJECTED, 3L,
                      Event.LOCK_EXPIRED, 4L,
                      Event.GIVEN_UP, 5L,
                      Event.DEAD_LETTER_WRITTEN, 6L),
                  Map.of("workers", 7L),
                  List.of(stopped(0), stopped(1)))));

  private static Stopped stopped(int partition) {
    return new Stopped(
        "workers", new StoppedPartition(new TopicPartition("jobs", partition), 5, 1, 100));
  }

  @Test
  void shardsAreAddedUp() {
    assertEquals(
        List.of(
            "gofka_share_delivered_records_total 30",
            "gofka_share_accepted_records_total 1",
            "gofka_share_released_records_total 2",
            "gofka_share_rejected_records_total 3",
            "gofka_share_expired_locks_total 4",
            "gofka_share_given_up_records_total 5",
            "gofka_share_dead_letters_written_total 6",
            "gofka_share_dead_letters_waiting 8",
            "gofka_share_group_dead_letters_waiting{group=\"workers\"} 7",
            "gofka_share_group_dead_letters_waiting{group=\"mail\"} 1",
            "gofka_share_stopped_partitions 2",
            "gofka_share_group_stopped_partitions{group=\"workers\"} 2"),
        EXAMPLE.text().lines().filter(line -> !line.startsWith("#")).toList());
  }

  @Test
  void onlyTheGroupsWithTheMostWaitingDeadLettersAreNamed() {
    Map<String, Long> waiting = new HashMap<>();
    for (long i = 1; i <= 100; i++) {
      waiting.put("g" + i, i);
    }
    String text = new ShareMetrics(List.of(new Measures(Map.of(), waiting, List.of()))).text();
    List<String> named = text.lines().filter(line -> line.contains("{group=")).toList();
    assertEquals(GroupMetrics.MOST_NAMED, named.size());
    assertEquals("gofka_share_group_dead_letters_waiting{group=\"g100\"} 100", named.get(0));
    assertTrue(text.contains("\ngofka_share_dead_letters_waiting 5050\n"), text);
  }
}
