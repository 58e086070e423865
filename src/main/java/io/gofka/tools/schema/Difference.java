package io.gofka.tools.schema;

import io.gofka.schema.Reference;
import io.gofka.schema.Schema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The lines in which two formatted schemas differ. Not for an event loop. Source: Myers, "An O(ND)
 * Difference Algorithm and Its Variations".
 */
public final class Difference {
  /** With more changed lines, one text is shown as removed and the other as added. */
  private static final int MAX_EDITS = 1_000;

  private static final int CONTEXT_LINES = 3;

  private Difference() {}

  /** Each line begins with "-", "+" or a space; "…" stands for equal ones. Empty for no change. */
  public static List<String> of(Schema from, Schema to) {
    List<String> all = edits(lines(from), lines(to));
    List<String> shown = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      List<String> near =
          all.subList(Math.max(0, i - CONTEXT_LINES), Math.min(all.size(), i + CONTEXT_LINES + 1));
      if (near.stream().anyMatch(line -> !line.startsWith(" "))) {
        shown.add(all.get(i));
      } else if (shown.isEmpty() || !shown.get(shown.size() - 1).equals("…")) {
        shown.add("…");
      }
    }
    return shown.equals(List.of("…")) ? List.of() : shown;
  }

  private static List<String> lines(Schema schema) {
    List<String> lines = new ArrayList<>(List.of("type: " + schema.type()));
    for (Reference it : schema.references()) {
      lines.add("reference: " + it.name() + "=" + it.subject() + ":" + it.version());
    }
    schema.metadata().ifPresent(json -> lines.add("metadata: " + json));
    schema.ruleSet().ifPresent(json -> lines.add("ruleSet: " + json));
    SchemaText.formatted(schema).lines().forEach(lines::add);
    return lines;
  }

  private static List<String> edits(List<String> from, List<String> to) {
    // For each number of edits, and each number of removals among them: the lines passed in "from".
    List<int[]> reached = new ArrayList<>();
    for (int edits = 0; edits <= MAX_EDITS; edits++) {
      reached.add(new int[edits + 1]);
      for (int removed = 0; removed <= edits; removed++) {
        int x = start(reached, edits, removed);
        int y = x + edits - 2 * removed;
        for (; x < from.size() && y < to.size() && same(from.get(x), to.get(y)); y++) {
          x++;
        }
        reached.get(edits)[removed] = x;
        if (x == from.size() && y == to.size()) {
          return path(from, to, reached, removed);
        }
      }
    }
    return Stream.concat(from.stream().map("- "::concat), to.stream().map("+ "::concat)).toList();
  }

  private static List<String> path(
      List<String> from, List<String> to, List<int[]> reached, int removals) {
    List<String> lines = new ArrayList<>();
    int removed = removals;
    for (int edits = reached.size() - 1; edits >= 0; edits--) {
      int start = start(reached, edits, removed);
      int shift = edits - 2 * removed;
      for (int x = reached.get(edits)[removed] - 1; x >= start; x--) {
        lines.add("  " + to.get(x + shift));
      }
      if (removed < edits && reached.get(edits - 1)[removed] == start) {
        lines.add("+ " + to.get(start + shift - 1));
      } else if (edits > 0) {
        lines.add("- " + from.get(start - 1));
        removed--;
      }
    }
    Collections.reverse(lines);
    return lines;
  }

  /** Where the last edit leads: an addition or a removal, whichever gets further. */
  private static int start(List<int[]> reached, int edits, int removed) {
    return Math.max(
        removed < edits ? reached.get(edits - 1)[removed] : 0,
        removed > 0 ? reached.get(edits - 1)[removed - 1] + 1 : 0);
  }

  /** The comma that a line gets from a new line behind it is no change. */
  private static boolean same(String one, String other) {
    return one.equals(other) || other.equals(one + ",") || one.equals(other + ",");
  }
}
