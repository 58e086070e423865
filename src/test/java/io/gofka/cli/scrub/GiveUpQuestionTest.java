package io.gofka.cli.scrub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.GiveUpRecordsResponse.LostRange;
import io.gofka.tools.scrub.LostRecords;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code gofka scrub --give-up} tells the operator before it asks. */
class GiveUpQuestionTest {
  private final LostRange gap = new LostRange().startOffset(10).endOffset(20);
  private final LostRange unfitting =
      new LostRange().startOffset(30).endOffset(40).hasUnfittingCopy(true);

  private static List<String> linesFor(LostRange... ranges) {
    var text = new StringWriter();
    var lost = new LostRecords(1, new TopicPartition("orders", 0), List.of(ranges));
    GiveUp.print(List.of(lost), new PrintWriter(text));
    return text.toString().lines().toList();
  }

  @Test
  void unfittingCopyIsNotCalledALoss() {
    List<String> lines = linesFor(unfitting);

    assertEquals("Only replicas that have compacted differently have a copy of:", lines.get(0));
    assertEquals("  orders-0, offsets 30 to 39", lines.get(1));
    assertTrue(lines.get(2).endsWith("may come back. Delete such keys again."), lines.get(2));
  }

  @Test
  void eachRangeIsListedOnceUnderItsOwnHeading() {
    assertEquals(
        List.of(
            "No replica has a good copy of:",
            "  orders-0, offsets 10 to 19",
            "Only replicas that have compacted differently have a copy of:",
            "  orders-0, offsets 30 to 39"),
        linesFor(gap, unfitting).stream().filter(line -> !line.endsWith(".")).toList());
  }
}
