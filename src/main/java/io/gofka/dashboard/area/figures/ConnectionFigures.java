package io.gofka.dashboard.area.figures;

import io.gofka.broker.network.MeasureTraffic.Connected;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The section {@code connections}. */
final class ConnectionFigures {
  /** Connections listed, at most. */
  static final int MOST = 500;

  private static final double PAUSE_MS = 0.25;
  private static final long MAX_PAUSE_MS = 5_000;

  /** By number of the connection. */
  private Map<Long, Rates> known = new HashMap<>();

  private static final class Rates {
    private final Rate in = new Rate();
    private final Rate out = new Rate();
  }

  private record Busy(Connected connection, double in, double out) {
    double bytes() {
      return in + out;
    }
  }

  /** Time between two measurements: the more connections, the more seldom. */
  long everyMs() {
    return (long) Math.min(MAX_PAUSE_MS, Math.max(Rate.WINDOW_MS, known.size() * PAUSE_MS));
  }

  /**
   * Returns the section.
   *
   * @param most connections to list, the busiest first and then the newest
   * @param nowMs monotonic
   */
  JsonObject measured(List<Connected> open, int most, long nowMs) {
    Map<Long, Rates> next = new HashMap<>();
    List<Busy> all = new ArrayList<>(open.size());
    for (Connected connection : open) {
      Rates rates = known.getOrDefault(connection.number(), new Rates());
      next.put(connection.number(), rates);
      all.add(
          new Busy(
              connection,
              rates.in.next(connection.receivedBytes(), nowMs),
              rates.out.next(connection.sentBytes(), nowMs)));
    }
    known = next;
    JsonObject section = new JsonObject();
    all.stream()
        .sorted(
            Comparator.comparingDouble(Busy::bytes)
                .thenComparingLong(busy -> busy.connection().number())
                .reversed())
        .limit(Math.max(0, Math.min(most, MOST)))
        .forEach(busy -> section.put(Long.toString(busy.connection().number()), describe(busy)));
    return section;
  }

  private static JsonObject describe(Busy busy) {
    Connected connection = busy.connection();
    return new JsonObject()
        .put("client", connection.clientId())
        .put("software", connection.software())
        .put("address", connection.address())
        .put("since", connection.sinceMs())
        .put("in", busy.in())
        .put("out", busy.out());
  }
}
