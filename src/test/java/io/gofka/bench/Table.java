package io.gofka.bench;

import io.gofka.bench.Measure.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Medians as a table in Markdown. A column that is empty in all rows is left out.
 *
 * @param ours the heading of this build's column
 * @param other the heading of the column that it is compared with
 */
record Table(String ours, String other, List<Row> rows) {
  private static final String NOT_WARM = "not warm";

  record Row(
      String title,
      String ours,
      String other,
      String ratio,
      String ratioWithoutCompilers,
      String limit,
      String goal) {}

  private record Column(String heading, Function<Row, String> cell) {}

  /**
   * @param limits of the same work without a broker or a client library
   */
  static Table of(
      String ourName, Contender ours, String otherName, Contender others, Contender limits) {
    var rows = new ArrayList<Row>();
    for (Measure measure : ours.measures()) {
      if (measure.part() == Part.VALUE) {
        rows.add(
            new Row(
                measure.title(),
                cell(ours, measure),
                cell(others, measure),
                ratio(ours, others, measure),
                ratio(ours, others, measure.with(Part.WITHOUT_COMPILERS)),
                cell(limits, measure),
                others.has(measure) ? measure.goal() : ""));
      }
    }
    return new Table(ourName, otherName, rows);
  }

  /** The rows of all tables, below the headings of the first table. */
  static Table join(List<Table> tables) {
    List<Row> rows = tables.stream().flatMap(table -> table.rows.stream()).toList();
    return new Table(tables.get(0).ours, tables.get(0).other, rows);
  }

  /** The median, and in brackets what is known of its parts. */
  static String cell(Contender values, Measure measure) {
    if (!values.has(measure)) {
      return "";
    }
    String value = Comparison.value(measure, values.median(measure)).strip();
    Measure compilers = measure.with(Part.COMPILERS_PERCENT);
    if (!values.has(compilers)) {
      return value;
    }
    Measure notWarm = measure.with(Part.NOT_WARM);
    long coldRounds = values.all(notWarm).stream().filter(flag -> flag > 0).count();
    return String.format(
        Locale.ROOT,
        "%s (JIT %.0f %%, kernel %.0f %%%s)",
        value,
        values.median(compilers),
        values.median(measure.with(Part.KERNEL_PERCENT)),
        coldRounds == 0
            ? ""
            : "; " + NOT_WARM + " in " + coldRounds + " of " + values.all(notWarm).size());
  }

  private static String ratio(Contender ours, Contender others, Measure measure) {
    if (!ours.has(measure) || !others.has(measure) || others.median(measure) == 0) {
      return "";
    }
    return String.format(Locale.ROOT, "%.2f", ours.median(measure) / others.median(measure));
  }

  /** As {@code docs/performance.md} has its tables. */
  String markdown() {
    return markdown(List.of());
  }

  String markdownWithGoals() {
    return markdown(List.of(new Column("Goal", Row::goal)));
  }

  private String markdown(List<Column> further) {
    Stream<Column> usual =
        Stream.of(
            new Column("", Row::title),
            new Column(ours, Row::ours),
            new Column(other, Row::other),
            new Column("Ratio", Row::ratio),
            new Column("Ratio without JIT", Row::ratioWithoutCompilers),
            new Column("Limit", Row::limit));
    List<Column> columns =
        Stream.concat(usual, further.stream())
            .filter(column -> rows.stream().anyMatch(row -> !column.cell().apply(row).isEmpty()))
            .toList();
    var text = new StringBuilder(line(columns, Column::heading));
    text.append(line(columns, column -> "---"));
    rows.forEach(row -> text.append(line(columns, column -> column.cell().apply(row))));
    if (rows.stream().anyMatch(row -> (row.ours() + row.other()).contains(NOT_WARM))) {
      text.append("\n“" + NOT_WARM + "” counts the rounds that their time limit ended");
      text.append(" before the JIT compilers' share fell below a tenth.\n");
    }
    return text.toString();
  }

  private static String line(List<Column> columns, Function<Column, String> cell) {
    return columns.stream()
        .map(cell)
        .map(text -> text.isEmpty() ? " " : " " + text + " ")
        .collect(Collectors.joining("|", "|", "|\n"));
  }

  /** With the method, and with the goals. */
  void print() {
    System.out.println(Comparison.method());
    System.out.print(markdownWithGoals());
  }
}
