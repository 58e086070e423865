package io.gofka.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Holds the log lines and messages that the pages quote against the code that writes them. */
class LogLinesTest {
  /** Code in a cell, after its level if it is a log line. */
  private static final Pattern QUOTATION = Pattern.compile("(?:(INFO|WARN|ERROR) )?`([^`]+)`");

  private static final Pattern COMMENT = Pattern.compile("(?m)^ *(?:/\\*|\\*|//).*$");

  /** Between the parts of a text that goes over several lines of code. */
  private static final Pattern JOINT = Pattern.compile("\"\\s*\\+\\s*\"");

  private static final Pattern LEVEL =
      Pattern.compile("\\b(?:LOG|log)\\.(trace|debug|info|warn|error)\\(");

  private static List<String> sources;

  @BeforeAll
  static void readSources() throws IOException {
    sources = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        String code = COMMENT.matcher(Files.readString(file)).replaceAll("");
        sources.add(JOINT.matcher(code).replaceAll(""));
      }
    }
  }

  @Test
  void everySymptomOfTroubleshootingIsQuotedFromTheCode() throws IOException {
    List<String> wrong = new ArrayList<>();
    for (List<String> row : rows("docs/troubleshooting.md", "Symptom")) {
      for (MatchResult quoted : QUOTATION.matcher(row.get(0)).results().toList()) {
        if (sources.stream().noneMatch(source -> has(source, quoted))) {
          wrong.add(quoted.group());
        }
      }
    }
    assertEquals(List.of(), wrong);
  }

  private static List<List<String>> rows(String page, String firstHeading) throws IOException {
    List<List<String>> rows = MarkdownTable.rows(Files.readString(Path.of(page)), firstHeading);
    assertTrue(rows.size() > 10, "only " + rows.size());
    return rows;
  }

  /** Whether a class has all parts of a quotation, between which "…" stands for values. */
  private static boolean has(String source, MatchResult quoted) {
    String level = quoted.group(1);
    return Stream.of(quoted.group(2).split("…"))
        .allMatch(part -> level == null ? source.contains(part) : writes(source, part, level));
  }

  /** Whether a class logs this text at this level, or only composes it for one that logs it. */
  private static boolean writes(String source, String line, String level) {
    for (int at = source.indexOf(line); at >= 0; at = source.indexOf(line, at + 1)) {
      String last = level;
      Matcher matcher = LEVEL.matcher(source).region(0, at);
      while (matcher.find()) {
        last = matcher.group(1).toUpperCase(Locale.ROOT);
      }
      if (last.equals(level)) {
        return true;
      }
    }
    return false;
  }
}
