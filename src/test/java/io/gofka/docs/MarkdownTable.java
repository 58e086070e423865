package io.gofka.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes and reads tables in Markdown: a heading, then rows of cells. */
public final class MarkdownTable {
  /** A bar between cells, unlike one that belongs to a cell's text. */
  private static final Pattern SEPARATOR = Pattern.compile("(?<!\\\\)\\|");

  /** What is shown as code in running text: names of settings and topics, options, addresses. */
  private static final Pattern CODE =
      Pattern.compile(
          "listener\\.name\\.<[^>]+>\\.max\\.connections"
              + "|[a-zA-Z]+://[^\\s;,]*[^\\s;,.]"
              + "|(?<![\\w.])[a-z][a-z0-9_-]*(?:\\.[a-zA-Z][a-zA-Z0-9_-]*)+"
              + "|__[a-z_]+|--[a-z-]+|(?<![\\w/])/[a-z]+(?:/[a-z]+)*|acks=all"
              + "|gofka-1=host:port,gofka-2=host:port|\\b[A-Z]+_[A-Z_]+\\b|\\*(?= )");

  private final StringBuilder text = new StringBuilder();

  public MarkdownTable(String... headings) {
    row(headings);
    row(Arrays.stream(headings).map(heading -> "---").toArray(String[]::new));
  }

  public MarkdownTable row(String... cells) {
    text.append('|');
    for (String cell : cells) {
      text.append(cell.isEmpty() ? " " : " " + cell + " ").append('|');
    }
    text.append('\n');
    return this;
  }

  /** Running text for a cell, with all names in it as code. */
  public static String prose(String sentence) {
    Matcher matcher = CODE.matcher(sentence);
    StringBuilder prose = new StringBuilder();
    int end = 0;
    while (matcher.find()) {
      prose.append(escaped(sentence.substring(end, matcher.start()))).append(code(matcher.group()));
      end = matcher.end();
    }
    return prose.append(escaped(sentence.substring(end))).toString();
  }

  public static String code(String text) {
    return "`" + text.replace("|", "\\|") + "`";
  }

  private static String escaped(String text) {
    return text.replace("|", "\\|").replace("<", "&lt;").replace("*", "\\*");
  }

  /** The cells of all rows below a heading that begins with this cell, in all tables of a page. */
  public static List<List<String>> rows(String page, String firstHeading) {
    List<List<String>> rows = new ArrayList<>();
    boolean inside = false;
    for (String line : page.lines().toList()) {
      if (!line.startsWith("|")) {
        inside = false;
        continue;
      }
      List<String> cells =
          Arrays.stream(SEPARATOR.split(line.substring(1))).map(String::strip).toList();
      if (inside && !cells.get(0).startsWith("---")) {
        rows.add(cells);
      }
      inside |= cells.get(0).equals(firstHeading);
    }
    return rows;
  }

  /**
   * Asserts that a page has this table, or with {@code -Dgofka.rewrite=true} puts it there. The
   * page has a table with the same headings already, even if it has no rows.
   */
  public void assertStandsIn(Path page) {
    try {
      String written = Files.readString(page);
      String headings = text.substring(0, text.indexOf("\n") + 1);
      int start = written.indexOf(headings);
      assertTrue(start >= 0, () -> page + " has no table with the headings " + headings);
      int end = start;
      while (written.startsWith("|", end)) {
        end = written.indexOf('\n', end) + 1;
      }
      if (Boolean.getBoolean("gofka.rewrite")) {
        Files.writeString(page, written.substring(0, start) + text + written.substring(end));
      } else {
        assertEquals(text.toString(), written.substring(start, end), page::toString);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
