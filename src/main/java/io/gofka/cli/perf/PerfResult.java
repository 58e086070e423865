package io.gofka.cli.perf;

import io.gofka.common.Counts;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * What was measured in some time.
 *
 * @param bytes of keys and values; without what the protocol adds
 * @param latencies in nanoseconds; empty when only the throughput was measured
 */
record PerfResult(long records, long bytes, long failures, long nanos, Histogram latencies) {
  private static final double MIB = 1 << 20;
  private static final double NANOS_PER_MS = 1e6;
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double[] PERCENTILES = {50, 95, 99, 99.9};

  /** One line: how much in how long, and the rate. */
  String throughput() {
    return String.format(
        Locale.ROOT,
        "%s in %,.1f s: %,.0f records/s, %,.2f MiB/s%s",
        Counts.of(records, "record"),
        seconds(),
        recordsPerSecond(),
        mibPerSecond(),
        failures == 0 ? "" : ", " + Counts.text(failures) + " failed");
  }

  /** One line with average, percentiles and maximum. */
  String latency() {
    StringBuilder text = new StringBuilder("latency: average ").append(ms(latencies.getMean()));
    for (double percentile : PERCENTILES) {
      text.append(", ").append(name(percentile)).append("% ");
      text.append(ms((double) latencies.getValueAtPercentile(percentile)));
    }
    return text.append(", maximum ")
        .append(ms((double) latencies.getMaxValue()))
        .append(" ms")
        .toString();
  }

  /** One short line, to be read while the measurement goes on. */
  String progress() {
    String rate =
        String.format(
            Locale.ROOT, "%,12.0f records/s  %,8.2f MiB/s", recordsPerSecond(), mibPerSecond());
    return latencies.getTotalCount() == 0
        ? rate
        : rate
            + "  latency "
            + ms(latencies.getMean())
            + " ms, 99% "
            + ms((double) latencies.getValueAtPercentile(99))
            + " ms";
  }

  JsonObject json() {
    JsonObject json =
        new JsonObject()
            .put("records", records)
            .put("bytes", bytes)
            .put("failures", failures)
            .put("seconds", rounded(seconds()))
            .put("recordsPerSecond", rounded(recordsPerSecond()))
            .put("mibPerSecond", rounded(mibPerSecond()));
    if (latencies.getTotalCount() > 0) {
      JsonObject percentiles = new JsonObject();
      for (double percentile : PERCENTILES) {
        percentiles.put(
            name(percentile), rounded(latencies.getValueAtPercentile(percentile) / NANOS_PER_MS));
      }
      json.put(
          "latencyMs",
          new JsonObject()
              .put("average", rounded(latencies.getMean() / NANOS_PER_MS))
              .put("percentiles", percentiles)
              .put("maximum", rounded(latencies.getMaxValue() / NANOS_PER_MS)));
    }
    return json;
  }

  private double seconds() {
    return nanos / NANOS_PER_SECOND;
  }

  private double recordsPerSecond() {
    return nanos == 0 ? 0 : records / seconds();
  }

  private double mibPerSecond() {
    return nanos == 0 ? 0 : bytes / MIB / seconds();
  }

  private static String name(double percentile) {
    return percentile == Math.rint(percentile)
        ? Long.toString((long) percentile)
        : Double.toString(percentile);
  }

  private static String ms(double nanos) {
    return String.format(
        Locale.ROOT, nanos < 10 * NANOS_PER_MS ? "%.2f" : "%,.0f", nanos / NANOS_PER_MS);
  }

  private static double rounded(double number) {
    return Math.round(number * 1_000) / 1_000.0;
  }
}
