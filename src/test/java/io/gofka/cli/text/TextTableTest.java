package io.gofka.cli.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Counts;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class TextTableTest {
  @Test
  void nameFromTheClusterCannotBreakTheLineOrControlTheTerminal() {
    TextTable table = new TextTable("ID", "STATE");
    table.add("a\n\033[2J", "ok");
    StringWriter out = new StringWriter();
    table.print(new PrintWriter(out));
    assertEquals("ID                STATE\na\\u000a\\u001b[2J  ok\n", out.toString());
  }

  @Test
  void digitsStandBelowEachOther() {
    TextTable table = new TextTable("TOPIC", "RECORDS", "STATE").numbers("RECORDS");
    table.add("orders", Counts.text(12_480), "ok");
    table.add("a", Counts.text(7), "-");
    StringWriter out = new StringWriter();
    table.print(new PrintWriter(out));
    assertEquals(
        """
        TOPIC   RECORDS  STATE
        orders   12,480  ok
        a             7  -
        """,
        out.toString());
  }
}
