package io.gofka.bench;

import io.gofka.testing.GofkaCluster;

/**
 * How long clusters inside a test take to start, with a topic, and to close. The first one of the
 * process stands for itself. Argument: number of nodes, 1 if it is missing.
 */
final class TestClusters {
  private static final int CLUSTERS = 20;

  private TestClusters() {}

  public static void main(String[] args) {
    int nodes = args.length > 0 ? Integer.parseInt(args[0]) : 1;
    double[] started = new double[CLUSTERS];
    double[] closed = new double[CLUSTERS];
    for (int i = 0; i < CLUSTERS; i++) {
      long begin = System.nanoTime();
      GofkaCluster cluster = GofkaCluster.builder().nodes(nodes).topics("orders").start();
      started[i] = Figures.sinceMs(begin);
      long usable = System.nanoTime();
      cluster.close();
      closed[i] = Figures.sinceMs(usable);
    }
    System.out.printf(
        "first %.0f ms, second %.0f ms, median %.0f ms; closed in %.0f ms (median)%n",
        started[0], started[1], Figures.median(started), Figures.median(closed));
  }
}
