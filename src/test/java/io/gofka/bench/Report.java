package io.gofka.bench;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Many benchmarks as sections in Markdown, each with one table, as in the page on performance. */
final class Report {
  /** Names of benchmarks, in the order of their rows. Neighbours with one title share a heading. */
  record Section(String title, int rounds, List<String> benchmarks) {
    Section(String title, int rounds, String... benchmarks) {
      this(title, rounds, List.of(benchmarks));
    }
  }

  private final Map<String, Measurement> benchmarks;
  private final PrintStream out;
  private final PrintStream progress;
  private final List<String> failed = new ArrayList<>();
  private String heading = "";

  private Report(Map<String, Measurement> benchmarks, PrintStream out, PrintStream progress) {
    this.benchmarks = benchmarks;
    this.out = out;
    this.progress = progress;
  }

  /**
   * Prints each section as soon as it is measured. A benchmark that fails has no rows.
   *
   * @throws IllegalStateException after the last section, if a benchmark has failed
   */
  static void print(
      List<Section> sections,
      Map<String, Measurement> benchmarks,
      PrintStream out,
      PrintStream progress) {
    for (Section section : sections) {
      for (String name : section.benchmarks()) {
        if (!benchmarks.containsKey(name)) {
          throw new IllegalArgumentException("there is no benchmark " + name);
        }
      }
    }
    var report = new Report(benchmarks, out, progress);
    sections.forEach(report::print);
    if (!report.failed.isEmpty()) {
      throw new IllegalStateException("these benchmarks have failed: " + report.failed);
    }
  }

  private void print(Section section) {
    var tables = new ArrayList<Table>();
    var failures = new StringBuilder();
    for (String name : section.benchmarks()) {
      long begin = System.nanoTime();
      try {
        tables.add(benchmarks.get(name).measure(section.rounds()));
      } catch (Exception | AssertionError failure) {
        failed.add(name);
        failure.printStackTrace(progress);
        String cause = failure.toString().lines().findFirst().orElseThrow();
        failures.append("**`" + name + "` has failed:** " + cause + "\n\n");
      }
      progress.printf(Locale.ROOT, "%s took %.0f s%n", name, Figures.sinceMs(begin) / 1e3);
    }
    if (!section.title().equals(heading)) {
      heading = section.title();
      out.print("## " + heading + "\n\n");
    }
    out.print(section.rounds() == 1 ? "One round" : "Medians of " + section.rounds() + " rounds");
    out.print(section.benchmarks().stream().collect(Collectors.joining("`, `", " of `", "`.\n\n")));
    out.print(tables.isEmpty() ? "" : Table.join(tables).markdown() + "\n");
    out.print(failures);
    out.flush();
  }
}
