package io.gofka.cli.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoryPrinterTest {
  @Test
  void lineThatArrivesLateIsPrintedAndNoLineTwice() {
    var found = JsonObject.of("at", 1_000, "text", "Found.");
    var waiting = JsonObject.of("at", 2_000, "text", "Producers wait.");
    var out = new StringWriter();
    var printer = new StoryPrinter(new PrintWriter(out));

    printer.print(JsonObject.of("lines", JsonObject.of("1", waiting)));
    printer.print(JsonObject.of("lines", JsonObject.of("1", found, "2", waiting)));

    assertEquals(
        List.of("2.0 s  Producers wait.", "1.0 s  Found."),
        out.toString().lines().map(String::strip).toList());
  }
}
