package io.gofka.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Draws the README's table of figures. {@code -Dgofka.rewrite=true} writes the drawing anew. */
class FiguresPageTest {
  private static final int TOP = 52;
  private static final int ROW_HEIGHT = 72;
  private static final int LONGEST_BAR = 590;

  @Test
  void drawingShowsTheFiguresOfTheReadme() throws IOException {
    List<List<String>> rows = MarkdownTable.rows(Files.readString(Path.of("README.md")), "");
    StringBuilder bars = new StringBuilder();
    int y = TOP;
    for (List<String> row : rows) {
      String better = row.get(0).contains("per second") ? "more" : "less";
      double largest = Math.max(number(row.get(1)), number(row.get(2)));
      bars.append(
              String.format(
                  Locale.ROOT,
                  "  <text x=\"20\" y=\"%d\">%s <tspan fill=\"#47515a\">(%s is better)</tspan></text>\n",
                  y + 12,
                  row.get(0),
                  better))
          .append(bar(y + 20, row.get(1), largest, "#1f56d8"))
          .append(bar(y + 39, row.get(2), largest, "#9aa3ab"));
      y += ROW_HEIGHT;
    }
    GeneratedPage.assertCurrent(Path.of("docs/images/figures.svg"), frame(y, bars));
  }

  private static String frame(int height, CharSequence bars) {
    return String.format(
        Locale.ROOT,
        """
        <svg xmlns="http://www.w3.org/2000/svg" width="720" height="%1$d" viewBox="0 0 720 %1$d" font-family="system-ui, sans-serif" font-size="14" fill="#13181d">
          <title>Gofka beside Apache Kafka</title>
          <rect width="720" height="%1$d" rx="12" fill="#fff"/>
          <rect x="20" y="18" width="14" height="14" rx="3" fill="#1f56d8"/><text x="40" y="30">Gofka</text>
          <rect x="104" y="18" width="14" height="14" rx="3" fill="#9aa3ab"/><text x="124" y="30">Apache Kafka</text>
        %2$s</svg>
        """,
        height,
        bars);
  }

  private static String bar(int y, String figure, double largest, String color) {
    long width = Math.round(LONGEST_BAR * number(figure) / largest);
    return String.format(
        Locale.ROOT,
        "  <rect x=\"20\" y=\"%d\" width=\"%d\" height=\"16\" rx=\"3\" fill=\"%s\"/><text x=\"%d\" y=\"%d\">%s</text>\n",
        y,
        width,
        color,
        width + 28,
        y + 13,
        figure);
  }

  /** Both figures of a row have the same unit. */
  private static double number(String figure) {
    return Double.parseDouble(figure.replaceAll("[^\\d.]", ""));
  }
}
