package io.gofka.bench;

import io.gofka.support.Hang;
import io.gofka.system.process.Broker;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.ProcessStats;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleBinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a node holds at one moment.
 *
 * @param heapMb of the objects that survive a full collection
 */
record Footprint(double heapMb, double residentMb, double descriptors, double threads) {
  private static final String JCMD = System.getProperty("java.home") + "/bin/jcmd";
  private static final Pattern TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");
  private static final double MIB = 1 << 20;

  /**
   * What still counts as flat. Resident memory includes the compilers' and the buffer pools. In a
   * run of an hour, a third of the samples spans eight restarts, so a leak of one thread per
   * restart is twice the tolerance.
   */
  private static final Footprint TOLERANCE = new Footprint(8, 64, 50, 4);

  /** Stops the node for a full collection. */
  static Footprint of(Broker node) {
    return of(node.pid());
  }

  /** The same for any JVM. */
  static Footprint of(long pid) {
    String patient = "-J-Dsun.tools.attach.attachTimeout=" + Hang.LIMIT_MS;
    var histogram = List.of(JCMD, "-J-Xmx64m", patient, Long.toString(pid), "GC.class_histogram");
    String answer = ForkedProcess.run(histogram, Hang.LONG_LIMIT).all();
    Matcher total = TOTAL.matcher(answer);
    if (!total.find()) {
      throw new IllegalStateException(histogram + " gave no total: " + answer);
    }
    return new Footprint(
        Long.parseLong(total.group(1)) / MIB,
        ProcessStats.residentBytes(pid) / MIB,
        ProcessStats.openFiles(pid),
        Objects.requireNonNull(Path.of("/proc/" + pid + "/task").toFile().list()).length);
  }

  /** Each value is that of the node which has most of it. */
  static Footprint largest(Collection<Broker> nodes) {
    return each(nodes.stream().map(Footprint::of).toList(), Math::max);
  }

  /**
   * Compares the last third of a node's samples with the middle third; in the first, it warms up.
   * The least value of each counts, because a leak raises it and a busy moment doesn't.
   *
   * @return what has grown by more than the tolerance, in words
   */
  static List<String> growth(List<Footprint> samples) {
    List<Footprint> thirds = leastOfThirds(samples);
    var before = thirds.get(1).measures("");
    var after = thirds.get(2).measures("");
    var grown = new ArrayList<String>();
    TOLERANCE
        .measures("")
        .forEach(
            (measure, tolerance) -> {
              if (after.get(measure) > before.get(measure) + tolerance) {
                grown.add(
                    measure.title()
                        + Comparison.value(measure, after.get(measure))
                        + " after "
                        + Comparison.value(measure, before.get(measure)));
              }
            });
    return grown;
  }

  /** The least of each value in the first, middle and last third of at least three samples. */
  static List<Footprint> leastOfThirds(List<Footprint> samples) {
    int third = samples.size() / 3;
    return List.of(
        each(samples.subList(0, third), Math::min),
        each(samples.subList(third, 2 * third), Math::min),
        each(samples.subList(2 * third, samples.size()), Math::min));
  }

  static Footprint each(List<Footprint> all, DoubleBinaryOperator choice) {
    return all.stream()
        .reduce(
            (a, b) ->
                new Footprint(
                    choice.applyAsDouble(a.heapMb, b.heapMb),
                    choice.applyAsDouble(a.residentMb, b.residentMb),
                    choice.applyAsDouble(a.descriptors, b.descriptors),
                    choice.applyAsDouble(a.threads, b.threads)))
        .orElseThrow();
  }

  Map<Measure, Double> measures(String when) {
    var measures = new LinkedHashMap<Measure, Double>();
    measures.put(Measure.forInformation("Live heap " + when, "MB"), heapMb);
    measures.put(Measure.forInformation("Resident memory " + when, "MB"), residentMb);
    measures.put(Measure.forInformation("File descriptors " + when, "open"), descriptors);
    measures.put(Measure.forInformation("Threads " + when, "threads"), threads);
    return measures;
  }
}
