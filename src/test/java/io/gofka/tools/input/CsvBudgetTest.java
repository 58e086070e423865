package io.gofka.tools.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Clock;
import io.gofka.support.ThreadWork;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Allocated bytes for each row of a CSV file that is checked. */
class CsvBudgetTest {
  private static final int ROWS = 5_000;
  private static final String FILE =
      "id,customer,city,amount,time,note\n"
          + "4711,customer-815,Lisbon,19.90,2026-01-01T10:00:00Z,\"shipped, by the north street\"\n"
              .repeat(ROWS);

  private static long bytesPerRow() throws IOException {
    RowOptions options = Inputs.plain("id");
    RecordInput rows =
        Inputs.csv(FILE, CsvOptions.DEFAULT, options).then(record -> record.headers(List.of()));
    var rules = new TopicRules(Map.of("cleanup.policy", "delete"), 1, 1 << 20, false);
    ThreadWork work = ThreadWork.start();
    assertEquals(
        ROWS, InputCheck.of(rules.applyTo(rows, Clock.SYSTEM, options), options).records());
    return work.allocatedBytes() / ROWS;
  }

  @SuppressWarnings("DistinctVarargsChecker") // Each call measures anew.
  @Test
  void plainRowIsCopiedOnlyAFewTimes() throws IOException {
    long bytes = Math.min(bytesPerRow(), bytesPerRow());
    assertTrue(bytes <= 3_100, bytes + " bytes for each row");
  }
}
