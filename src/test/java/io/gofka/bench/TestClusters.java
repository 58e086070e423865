package io.gofka.bench;

import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.testing.GofkaCluster;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How long clusters inside a test take to start, with a topic, and to close. Each round has a new
 * JVM, whose first cluster is reported apart.
 */
final class TestClusters {
  private static final int CLUSTERS = Math.max(2, Scale.of(20));
  private static final Pattern RESULT = Pattern.compile("(?m)^times (\\S+) (\\S+) (\\S+)$");
  private static final List<String> TITLES =
      List.of(
          "the first cluster of a JVM can be used after", "each further cluster", "closed after");

  private TestClusters() {}

  static Table runAll(int rounds) {
    var times = new Contender();
    for (int round = 0; round < rounds; round++) {
      measure("One node", 1, times);
      measure("Three nodes", 3, times);
    }
    return Table.of("Gofka", times, "", new Contender(), new Contender());
  }

  private static void measure(String size, int nodes, Contender times) {
    Path withTesting = GofkaProcess.jar().resolveSibling("classes"); // The fat jar lacks it.
    String classPath = Java.testClassPath() + File.pathSeparator + withTesting;
    var command =
        Java.command(
            "512m",
            List.of("-cp", classPath, TestClusters.class.getName(), "" + nodes, "" + CLUSTERS));
    ForkedProcess.Result result = ForkedProcess.run(command, LONG_LIMIT);
    Matcher printed = RESULT.matcher(result.out());
    if (!printed.find()) {
      throw new IllegalStateException("the clusters have failed: " + result.all());
    }
    for (int i = 0; i < TITLES.size(); i++) {
      times.add(
          Measure.forInformation(size + ": " + TITLES.get(i), "ms"),
          Double.parseDouble(printed.group(i + 1)));
    }
  }

  /** Arguments: the number of nodes, and the number of clusters. */
  public static void main(String[] args) {
    int nodes = Integer.parseInt(args[0]);
    double[] started = new double[Integer.parseInt(args[1])];
    double[] closed = new double[started.length];
    for (int i = 0; i < started.length; i++) {
      long begin = System.nanoTime();
      GofkaCluster cluster = GofkaCluster.builder().nodes(nodes).topics("orders").start();
      started[i] = Figures.sinceMs(begin);
      long usable = System.nanoTime();
      cluster.close();
      closed[i] = Figures.sinceMs(usable);
    }
    System.out.printf(
        Locale.ROOT,
        "times %.1f %.1f %.1f%n",
        started[0],
        Figures.median(started),
        Figures.median(closed));
  }
}
