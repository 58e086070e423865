package io.gofka.node.metrics;

import java.util.Map;

/**
 * Writes metrics in the text format that Prometheus reads (version 0.0.4): a family with its help
 * and type, then its samples.
 */
public final class MetricsText {
  /** Value of the HTTP header {@code Content-Type}. */
  public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final StringBuilder text = new StringBuilder(2048);
  private String family = "";
  private String suffix = "";

  /** Begins a family whose samples may increase and decrease. */
  public MetricsText gauge(String name, String help) {
    return begin(name, help, "gauge");
  }

  /** Begins a family whose samples only increase while the process runs. */
  MetricsText counter(String name, String help) {
    return begin(name, help, "counter");
  }

  /** Begins a family with the series {@code _bucket}, {@code _sum} and {@code _count}. */
  MetricsText histogram(String name, String help) {
    return begin(name, help, "histogram");
  }

  /** Begins a family with the series {@code _sum} and {@code _count}. */
  MetricsText summary(String name, String help) {
    return begin(name, help, "summary");
  }

  /** The next samples have the name of the family with this suffix. */
  MetricsText series(String nameSuffix) {
    suffix = nameSuffix;
    return this;
  }

  private MetricsText begin(String name, String help, String type) {
    family = name;
    suffix = "";
    text.append("# HELP ").append(name).append(' ');
    text.append(help.replace("\\", "\\\\").replace("\n", "\\n"));
    text.append("\n# TYPE ").append(name).append(' ').append(type).append('\n');
    return this;
  }

  /** Adds a sample without labels. */
  MetricsText sample(double value) {
    return sample(Map.of(), value);
  }

  /** Adds a sample with one label. */
  public MetricsText sample(String label, String labelValue, double value) {
    text.append(family).append(suffix);
    label('{', label, labelValue);
    return end("} ", value);
  }

  /** Adds a sample with two labels. */
  public MetricsText sample(
      String first, String firstValue, String second, String secondValue, double value) {
    text.append(family).append(suffix);
    label('{', first, firstValue);
    label(',', second, secondValue);
    return end("} ", value);
  }

  /** Adds a sample with labels, in the order of the map. */
  MetricsText sample(Map<String, String> labels, double value) {
    text.append(family).append(suffix);
    char separator = '{';
    for (Map.Entry<String, String> label : labels.entrySet()) {
      label(separator, label.getKey(), label.getValue());
      separator = ',';
    }
    return end(labels.isEmpty() ? " " : "} ", value);
  }

  private void label(char separator, String name, String value) {
    text.append(separator).append(name).append("=\"").append(escaped(value)).append('"');
  }

  private MetricsText end(String afterLabels, double value) {
    text.append(afterLabels);
    if (value == Math.rint(value) && Math.abs(value) < 1e15) {
      text.append((long) value);
    } else {
      text.append(value);
    }
    text.append('\n');
    return this;
  }

  private static String escaped(String value) {
    return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
