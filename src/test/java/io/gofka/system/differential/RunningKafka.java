package io.gofka.system.differential;

import io.gofka.system.process.Cluster;

/** Keeps Apache Kafka running for many runs of {@link DifferentialIT}, until it is stopped. */
public final class RunningKafka {
  private RunningKafka() {}

  /**
   * @param arguments the number of nodes
   */
  public static void main(String[] arguments) throws InterruptedException {
    Cluster kafka = new Shape(Integer.parseInt(arguments[0]), 1).kafka();
    Runtime.getRuntime().addShutdownHook(new Thread(kafka::close));
    kafka.start();
    System.out.println("-Dgofka.diff.kafka=" + kafka.bootstrap());
    Thread.currentThread().join();
  }
}
