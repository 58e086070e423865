package io.gofka.bench;

import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.ProcessStats;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Many connections to one node, all with a produce request in flight at the same time. Fails unless
 * each record is acknowledged and stored, and the node closes each socket after its client has.
 */
record ManyConnectionsRound(int connections) implements Round.OfOne {
  private static final int REQUESTS_EACH = 100;

  @Override
  public Map<Measure, Double> run(Broker fresh) throws Exception {
    var results = new LinkedHashMap<Measure, Double>();
    try (Broker broker = fresh) {
      broker.start();
      results.putAll(Footprint.of(broker).measures("before")); // Leaves a socket open, for jcmd.
      int socketsBefore = ProcessStats.openSockets(broker.pid());
      try (var producers = new WireProducers(broker, 1)) {
        long begin = System.nanoTime();
        producers.open(connections);
        results.put(
            Measure.forInformation(
                "Opening " + connections + " connections, one record each", "ms"),
            Figures.sinceMs(begin));
        double requests = (double) connections * REQUESTS_EACH;
        double cpuBefore = ProcessStats.cpuSeconds(broker.pid());
        begin = System.nanoTime();
        producers.send(REQUESTS_EACH);
        results.put(
            Measure.forInformation("Requests of 1 KB on all of them", "per s"),
            requests * 1e3 / Figures.sinceMs(begin));
        results.put(
            Measure.forInformation("Processor time per request", "µs"),
            (ProcessStats.cpuSeconds(broker.pid()) - cpuBefore) * 1e6 / requests);
        results.putAll(Footprint.of(broker).measures("with them"));
        producers.checkTopic();
      }
      Await.until(
          "the node has its " + socketsBefore + " sockets of before",
          () -> ProcessStats.openSockets(broker.pid()) <= socketsBefore);
    }
    return results;
  }
}
