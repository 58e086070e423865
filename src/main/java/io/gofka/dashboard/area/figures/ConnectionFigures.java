package io.gofka.dashboard.area.figures;

import io.gofka.broker.network.MeasureTraffic.Connected;
import io.gofka.dashboard.report.ReportedConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
  Map<Long, ReportedConnection> measured(List<Connected> open, int most, long nowMs) {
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
    Map<Long, ReportedConnection> section = new LinkedHashMap<>();
    all.stream()
        .sorted(
            Comparator.comparingDouble(Busy::bytes)
                .thenComparingLong(busy -> busy.connection().number())
                .reversed())
        .limit(Math.max(0, Math.min(most, MOST)))
        .forEach(busy -> section.put(busy.connection().number(), describe(busy)));
    return section;
  }

  private static ReportedConnection describe(Busy busy) {
    Connected connection = busy.connection();
    return new ReportedConnection(
        connection.clientId(),
        connection.software(),
        connection.address(),
        connection.sinceMs(),
        busy.in(),
        busy.out());
  }
}
