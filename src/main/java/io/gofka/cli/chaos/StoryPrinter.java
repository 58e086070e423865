package io.gofka.cli.chaos;

import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Prints the lines of a story as they come, and its figures at the end. */
final class StoryPrinter {
  private static final String UNKNOWN = "-";

  private record Line(long atMs, String text) {}

  private final PrintWriter out;
  // Not by number: an event that another node reports late moves the later lines down.
  private final Set<Line> printed = new HashSet<>();

  StoryPrinter(PrintWriter out) {
    this.out = out;
  }

  /** Prints the lines that are new, once they are final. */
  void print(JsonObject story) {
    JsonObject lines = story.getJsonObject("lines");
    for (int number = 1; number <= lines.size(); number++) {
      JsonObject line = lines.getJsonObject(Integer.toString(number));
      if (line.getBoolean("growing", false)) {
        break;
      }
      if (printed.add(new Line(line.getLong("at"), line.getString("text")))) {
        out.printf(Locale.ROOT, "%8s  %s%n", seconds(line.getLong("at")), line.getString("text"));
      }
    }
    out.flush();
  }

  void printFigures(JsonObject story) {
    JsonObject figures = story.getJsonObject("figures");
    out.println();
    if (Stream.of("noticed", "leaders", "full").anyMatch(figures::containsKey)) {
      figure("Noticed after", time(figures, "noticed"));
      figure("New leaders after", time(figures, "leaders"));
      figure("All in sync after", time(figures, "full"));
    }
    figure(
        "Records lost", figures.containsKey("lost") ? figures.getLong("lost").toString() : UNKNOWN);
    figure(
        "Worst produce p99",
        String.format(
            Locale.ROOT,
            "%.0f ms, before %.0f ms",
            figures.getDouble("p99"),
            figures.getDouble("p99Before")));
    out.flush();
  }

  private void figure(String name, String value) {
    out.printf(Locale.ROOT, "%-18s  %s%n", name, value);
  }

  private static String time(JsonObject figures, String name) {
    return figures.containsKey(name) ? seconds(figures.getLong(name)) : UNKNOWN;
  }

  private static String seconds(long ms) {
    return String.format(Locale.ROOT, "%.1f s", ms / 1_000.0);
  }
}
