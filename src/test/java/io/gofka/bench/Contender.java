package io.gofka.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What was measured of brokers of one kind; the measures stand in the order they came in. */
final class Contender {
  private final Map<Measure, List<Double>> values = new LinkedHashMap<>();

  void add(Measure measure, double value) {
    values.computeIfAbsent(measure, any -> new ArrayList<>()).add(value);
  }

  Set<Measure> measures() {
    return values.keySet();
  }

  boolean has(Measure measure) {
    return values.containsKey(measure);
  }

  /** One value for each round; none if the measure is unknown. */
  List<Double> all(Measure measure) {
    return values.getOrDefault(measure, List.of());
  }

  double median(Measure measure) {
    return Figures.median(values.get(measure).stream().mapToDouble(Double::doubleValue).toArray());
  }
}
