package io.gofka.system.differential;

import io.gofka.docs.MarkdownTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/**
 * The differences that a row of "Deviations from Kafka" in docs/protocol.md allows.
 *
 * @param quote words that only this row has
 * @param endsSequence whether the clusters have different states afterwards
 */
record Deviation(String quote, Predicate<Difference> covers, boolean endsSequence) {
  private static final Path PAGE = Path.of("docs/protocol.md");
  private static final List<List<String>> ROWS = readRows();

  Deviation {
    requireRow(quote);
  }

  static Deviation inAnswer(String quote, Predicate<Difference> covers) {
    return new Deviation(quote, covers, false);
  }

  static Deviation inState(String quote, Predicate<Difference> covers) {
    return new Deviation(quote, covers, true);
  }

  /** Also for an action that avoids a deviation, or waits until the deviation has passed. */
  static void requireRow(String quote) {
    long rows = ROWS.stream().filter(row -> String.join(" | ", row).contains(quote)).count();
    if (rows != 1) {
      throw new AssertionError(rows + " deviations in " + PAGE + " have the words: " + quote);
    }
  }

  private static List<List<String>> readRows() {
    try {
      return MarkdownTable.rows(Files.readString(PAGE), "API");
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
