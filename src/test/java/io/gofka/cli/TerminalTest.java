package io.gofka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class TerminalTest {
  private static final String NAME = "a\n\033\177\233\u202e\u2066é";
  private static final String SHOWN = "a\\u000a\\u001b\\u007f\\u009b\\u202e\\u2066é";

  private final StringWriter printed = new StringWriter();
  private final Terminal terminal = Terminal.of(new PrintWriter(printed));

  @Test
  void onlyPrintlnAndAFormatEndALine() {
    terminal.println(NAME);
    terminal.append(NAME).append('\n').println(NAME.toCharArray());
    terminal.printf(Locale.ROOT, "%s%n%3d%n", NAME, 7);

    assertEquals(
        List.of(SHOWN, SHOWN + "\\u000a" + SHOWN, SHOWN, "  7"),
        printed.toString().lines().toList());
  }

  @Test
  void jsonKeepsItsLinesAndItsMeaning() {
    JsonObject json = JsonObject.of("name", NAME);

    terminal.expectJson();
    terminal.println(json.encodePrettily());

    assertEquals(json, new JsonObject(printed.toString()));
    assertEquals(
        List.of("{", "  \"name\" : \"a\\n\\u001B\\u007f\\u009b\\u202e\\u2066é\"", "}"),
        printed.toString().lines().toList());
  }
}
