package io.gofka.bench;

import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * Measures brokers of one kind, from their first start to their end; the measures stand in order.
 */
interface Round {
  /**
   * @param settings of the broker, or of each one when the round needs several
   * @param process makes a broker that was never started
   */
  Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception;

  /** The values that the same bytes reach through a bare socket, file or cipher. */
  default Map<Measure, Double> limits() throws Exception {
    return Map.of();
  }

  default Round withLimits(Callable<Map<Measure, Double>> limits) {
    Round plain = this;
    return new Round() {
      @Override
      public Map<Measure, Double> run(
          BrokerSettings settings, Function<BrokerSettings, Broker> process) throws Exception {
        return plain.run(settings, process);
      }

      @Override
      public Map<Measure, Double> limits() throws Exception {
        return limits.call();
      }
    };
  }

  /** Measures a single broker. */
  interface OfOne {
    /**
     * @param fresh not yet started; closed at the end
     */
    Map<Measure, Double> run(Broker fresh) throws Exception;
  }

  static Round of(OfOne round) {
    return (settings, process) -> round.run(process.apply(settings));
  }
}
