package io.gofka.tools.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class FieldCountsTest {
  @Test
  void countsStayExactWhenTheMemoryIsUsedUp() {
    var counts = FieldCounts.by("key", 10_000);
    for (int id = 0; id < 1_000; id++) {
      counts.add(Samples.decoded("often", ""));
      counts.add(Samples.decoded("id-" + id, ""));
    }

    List<FieldCounts.Row> rows = counts.rows();
    assertEquals(new FieldCounts.Row(List.of(new FieldValue("often", false)), 1_000), rows.get(0));
    assertTrue(rows.size() < 100, rows.size() + " rows");
    assertEquals(1_000 - (rows.size() - 1), counts.uncounted());
  }
}
