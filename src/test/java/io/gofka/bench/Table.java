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

  /**
   * @param shares of a processor time, in brackets; empty for other figures
   */
  record Cell(String figure, String shares) {
    String withShares() {
      return figure + shares;
    }
  }

  record Row(
      Measure measure,
      Cell ours,
      Cell other,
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
      if (measure.hasRow()) {
        rows.add(
            new Row(
                measure,
                cell(ours, measure),
                cell(others, measure),
                ratio(ours, others, measure),
                ratio(ours, others, measure.with(Part.WITHOUT_COMPILERS)),
                cell(limits, measure).figure(),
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

  /** The median, and what is known of its parts. */
  static Cell cell(Contender values, Measure measure) {
    if (!values.has(measure)) {
      return new Cell("", "");
    }
    String figure = Comparison.value(measure, values.median(measure)).strip();
    List<Double> flags = values.all(measure.with(Part.NOT_WARM));
    long coldRounds = flags.stream().filter(flag -> flag > 0).count();
    if (coldRounds > 0) {
      figure += ", " + NOT_WARM + " in " + coldRounds + " of " + flags.size();
    }
    Measure compilers = measure.with(Part.COMPILERS_PERCENT);
    if (!values.has(compilers)) {
      return new Cell(figure, "");
    }
    double kernel = values.median(measure.with(Part.KERNEL_PERCENT));
    return new Cell(
        figure,
        String.format(
            Locale.ROOT, " (JIT %.0f %%, kernel %.0f %%)", values.median(compilers), kernel));
  }

  private static String ratio(Contender ours, Contender others, Measure measure) {
    if (!ours.has(measure) || !others.has(measure) || others.median(measure) == 0) {
      return "";
    }
    double ratio = Math.round(100 * ours.median(measure) / others.median(measure)) / 100.0;
    boolean isBehind = measure.isRate() ? ratio < 1 : ratio > 1;
    return String.format(Locale.ROOT, isBehind ? "**%.2f**" : "%.2f", ratio);
  }

  /** As {@code docs/performance.md} has its tables. */
  String markdown() {
    List<Row> shown = rows.stream().filter(row -> row.measure().part() == Part.VALUE).toList();
    return new Table(ours, other, shown).markdown(Cell::figure, List.of());
  }

  String markdownWithDetails() {
    return markdown(Cell::withShares, List.of(new Column("Goal", Row::goal)));
  }

  /** Dots stand for the words up to the colon, if the row above has the same words. */
  private String title(Row row) {
    String title = row.measure().title();
    int index = rows.indexOf(row);
    int end = title.lastIndexOf(": ") + 1;
    boolean repeats =
        index > 0
            && end > 0
            && rows.get(index - 1).measure().title().startsWith(title.substring(0, end));
    return repeats ? "…" + title.substring(end) : title;
  }

  private String markdown(Function<Cell, String> words, List<Column> further) {
    Stream<Column> usual =
        Stream.of(
            new Column("", this::title),
            new Column(ours, words.compose(Row::ours)),
            new Column(other, words.compose(Row::other)),
            new Column("Ratio", Row::ratio),
            new Column("Without JIT", Row::ratioWithoutCompilers),
            new Column("Bare I/O", Row::limit));
    List<Column> columns =
        Stream.concat(usual, further.stream())
            .filter(column -> rows.stream().anyMatch(row -> !column.cell().apply(row).isEmpty()))
            .toList();
    var text = new StringBuilder(line(columns, Column::heading));
    text.append(line(columns, column -> "---"));
    rows.forEach(row -> text.append(line(columns, column -> column.cell().apply(row))));
    if (text.indexOf(NOT_WARM) >= 0) {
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

  /** With the method, the details and the goals. */
  void print() {
    System.out.println(Comparison.method());
    System.out.print(markdownWithDetails());
  }
}
