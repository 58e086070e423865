package io.gofka.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The footprints of several processes over a run. */
final class FootprintSamples {
  private final Map<String, List<Footprint>> samples = new TreeMap<>();

  void take(String process, long pid) {
    Footprint footprint = Footprint.of(pid);
    System.err.println("  " + process + ": " + cell(footprint));
    add(process, footprint);
  }

  void add(String process, Footprint footprint) {
    samples.computeIfAbsent(process, any -> new ArrayList<>()).add(footprint);
  }

  /** Applies {@link Footprint#growth} to each process. */
  void requireFlat() {
    List<String> grown = new ArrayList<>();
    samples.forEach(
        (process, its) -> Footprint.growth(its).forEach(it -> grown.add(process + ": " + it)));
    if (!grown.isEmpty()) {
      throw new AssertionError("the last third has more than the middle third: " + grown);
    }
  }

  /** In Markdown. */
  String table() {
    var table = new StringBuilder();
    table.append("Live heap in MB; resident memory in MB; descriptors; threads.");
    table.append(" Each is the least value in a third of the samples.\n\n");
    table.append("| Process | Samples | First third | Middle third | Last third |\n");
    table.append("| --- | --- | --- | --- | --- |\n");
    samples.forEach(
        (process, its) -> {
          table.append("| ").append(process).append(" | ").append(its.size());
          Footprint.leastOfThirds(its).forEach(it -> table.append(" | ").append(cell(it)));
          table.append(" |\n");
        });
    return table.toString();
  }

  private static String cell(Footprint it) {
    return String.format(
        Locale.ROOT,
        "%.1f; %,.0f; %.0f; %.0f",
        it.heapMb(),
        it.residentMb(),
        it.descriptors(),
        it.threads());
  }
}
