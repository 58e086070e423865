package io.gofka.coordinator.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.FindDoubtfulTransactions.Unended;
import io.gofka.log.message.FindDoubtfulTransactions.Writer;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SuspectsTest {
  private static final Writer WRITER =
      new Writer(
          new TopicIdPartition(new UUID(1, 1), "orders", 0),
          0,
          new ProducerIdAndEpoch(7, (short) 5));
  private static final List<Unended> OPEN = List.of(new Unended(WRITER, 0, -1, false));

  private final Suspects suspects = new Suspects();

  @Test
  void transactionThatHoldsUpAMarkerIsDueAtOnceEvenIfItWasPostponed() {
    assertEquals(List.of(), suspects.onLook(OPEN, Set.of(), 0));
    assertEquals(OPEN, suspects.onLook(OPEN, Set.of(WRITER), 1));

    suspects.postpone(OPEN.get(0), 1);
    assertEquals(List.of(), suspects.onLook(OPEN, Set.of(), 2));
    assertEquals(OPEN, suspects.onLook(OPEN, Set.of(WRITER), 3));
  }
}
