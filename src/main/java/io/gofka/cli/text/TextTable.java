package io.gofka.cli.text;

import io.gofka.common.Printable;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Lines of cells below a header, in columns as wide as their longest cell. */
public final class TextTable {
  private static final String GAP = "  ";

  private final List<List<String>> lines = new ArrayList<>();
  private final Set<Integer> rightAligned = new HashSet<>();

  public TextTable(String... headline) {
    lines.add(List.of(headline));
  }

  /** Aligns these columns to the right, so that their digits stand below each other. */
  public TextTable numbers(String... columns) {
    for (String column : columns) {
      rightAligned.add(lines.get(0).indexOf(column));
    }
    return this;
  }

  public void add(Object... cells) {
    if (cells.length != lines.get(0).size()) {
      throw new IllegalArgumentException(cells.length + " cells under " + lines.get(0));
    }
    lines.add(Arrays.stream(cells).map(String::valueOf).map(Printable::of).toList());
  }

  public void print(PrintWriter out) {
    int[] widths = new int[lines.get(0).size()];
    for (List<String> line : lines) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], line.get(i).length());
      }
    }
    for (List<String> line : lines) {
      StringBuilder text = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        String padding = " ".repeat(widths[i] - line.get(i).length());
        text.append(rightAligned.contains(i) ? padding + line.get(i) : line.get(i) + padding);
        text.append(GAP);
      }
      out.println(text.toString().stripTrailing());
    }
    out.flush();
  }
}
