package io.gofka.bench;

import java.lang.management.ManagementFactory;

/**
 * What it takes to move bytes without Kafka's protocol: the limit of a broker or a client.
 *
 * @param serverCpuSeconds of the threads that stand for brokers
 * @param clientCpuSeconds of the thread that stands for the client
 */
record BareCost(
    double gigabytes, double seconds, double serverCpuSeconds, double clientCpuSeconds) {
  static final BareCost NONE = new BareCost(0, 0, 0, 0);

  static double cpuSecondsOf(Thread running) {
    long nanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(running.threadId());
    if (nanos < 0) {
      throw new IllegalStateException("there is no processor time of " + running);
    }
    return nanos / 1e9;
  }

  static double cpuSecondsOfThisThread() {
    return cpuSecondsOf(Thread.currentThread());
  }

  BareCost plus(BareCost other) {
    return new BareCost(
        gigabytes + other.gigabytes,
        seconds + other.seconds,
        serverCpuSeconds + other.serverCpuSeconds,
        clientCpuSeconds + other.clientCpuSeconds);
  }

  /**
   * With the time of a cipher added: once for the client, and so many times for the servers. All
   * processors share that work.
   */
  BareCost withCipher(double cpuSecondsPerGb, int serverPasses) {
    double once = cpuSecondsPerGb * gigabytes;
    return new BareCost(
        gigabytes,
        seconds + (serverPasses + 1) * once / Runtime.getRuntime().availableProcessors(),
        serverCpuSeconds + serverPasses * once,
        clientCpuSeconds + once);
  }

  double megabytesPerSecond() {
    return gigabytes * 1e3 / seconds;
  }

  double serverCpuPerGb() {
    return serverCpuSeconds / gigabytes;
  }

  double clientCpuPerGb() {
    return clientCpuSeconds / gigabytes;
  }
}
