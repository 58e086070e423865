package io.gofka.broker.telemetry;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.InflatedPieces;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads the gauges and sums in OpenTelemetry's MetricsData, the only kinds that Kafka's clients
 * send. The field numbers are those of OTLP's metrics.proto and common.proto.
 */
public final class OtlpMetrics {
  /** Of one push. */
  static final int MAX_SERIES = 1_000;

  /** Of the name and all labels of one series. */
  static final int MAX_CHARACTERS = 400;

  static final int MAX_LABELS = 8;

  private static final int DATA_RESOURCES = 1;
  private static final int RESOURCE_SCOPES = 2;
  private static final int SCOPE_METRICS = 2;
  private static final int METRIC_NAME = 1;
  private static final int METRIC_GAUGE = 5;
  private static final int METRIC_SUM = 7;
  private static final int POINTS = 1;
  private static final int SUM_TEMPORALITY = 2;
  private static final int SUM_MONOTONIC = 3;
  private static final int CUMULATIVE = 2;
  private static final int POINT_DOUBLE = 4;
  private static final int POINT_INTEGER = 6;
  private static final int POINT_ATTRIBUTES = 7;
  private static final int ATTRIBUTE_KEY = 1;
  private static final int ATTRIBUTE_VALUE = 2;
  private static final int VALUE_TEXT = 1;
  private static final int VALUE_BOOLEAN = 2;
  private static final int VALUE_INTEGER = 3;
  private static final int VALUE_DOUBLE = 4;

  /**
   * @param dropped how many series were left out because of a limit
   */
  record Read(List<Series> series, int dropped) {}

  private final RequestedMetrics requested;
  private final List<Series> series = new ArrayList<>();
  private int dropped;

  private OtlpMetrics(RequestedMetrics requested) {
    this.requested = requested;
  }

  /** Whether this process can load the library of a codec. */
  public static boolean canInflate(Codec codec) {
    return codec == Codec.NONE
        || (codec.missingLibrary().isEmpty() && codec.nativeFailure().isEmpty());
  }

  /**
   * The requested metrics of a push.
   *
   * @throws ApiException TELEMETRY_TOO_LARGE above {@code maxBytes} after decompression,
   *     INVALID_RECORD when they can't be read
   */
  static Read read(ByteBuffer pushed, Codec codec, int maxBytes, RequestedMetrics requested) {
    OtlpMetrics reader = new OtlpMetrics(requested);
    boolean plain = codec == Codec.NONE || !pushed.hasRemaining();
    ProtobufFields data = new ProtobufFields(plain ? pushed : inflate(pushed, codec, maxBytes));
    while (data.next(DATA_RESOURCES)) {
      ProtobufFields resource = data.message();
      while (resource.next(RESOURCE_SCOPES)) {
        ProtobufFields scope = resource.message();
        while (scope.next(SCOPE_METRICS)) {
          reader.metric(scope.content());
        }
      }
    }
    return new Read(reader.series, reader.dropped);
  }

  private static ByteBuffer inflate(ByteBuffer compressed, Codec codec, int maxBytes) {
    ByteArrayOutputStream plain = new ByteArrayOutputStream();
    try (InflatedPieces pieces = codec.inflating(compressed.slice())) {
      for (ByteBuffer piece = pieces.next(); piece.hasRemaining(); piece = pieces.next()) {
        if (piece.remaining() > maxBytes - plain.size()) {
          throw tooLarge(maxBytes);
        }
        byte[] bytes = new byte[piece.remaining()];
        piece.get(bytes);
        plain.writeBytes(bytes);
      }
    } catch (IOException damaged) {
      throw new ApiException(
          ErrorCode.INVALID_RECORD, "the metrics can't be decompressed: " + damaged.getMessage());
    }
    return ByteBuffer.wrap(plain.toByteArray());
  }

  static ApiException tooLarge(int maxBytes) {
    return new ApiException(
        ErrorCode.TELEMETRY_TOO_LARGE, "the metrics exceed telemetry.max.bytes, " + maxBytes);
  }

  private void metric(ByteBuffer metric) {
    ProtobufFields fields = new ProtobufFields(metric);
    String name = "";
    ByteBuffer values = ByteBuffer.allocate(0);
    while (fields.next()) {
      if (fields.is(METRIC_NAME)) {
        name = fields.text();
      } else if (fields.is(METRIC_GAUGE) || fields.is(METRIC_SUM)) {
        values = fields.content();
      }
    }
    if (!name.isEmpty() && requested.includes(name)) {
      boolean counter =
          number(values, SUM_TEMPORALITY) == CUMULATIVE && number(values, SUM_MONOTONIC) != 0;
      ProtobufFields points = new ProtobufFields(values);
      while (points.next(POINTS)) {
        point(name, counter, points.message());
      }
    }
  }

  private static long number(ByteBuffer message, int field) {
    ProtobufFields fields = new ProtobufFields(message);
    return fields.next(field) ? fields.number() : 0;
  }

  private void point(String name, boolean counter, ProtobufFields point) {
    Map<String, String> labels = new TreeMap<>();
    double value = Double.NaN;
    while (point.next()) {
      if (point.is(POINT_DOUBLE)) {
        value = Double.longBitsToDouble(point.number());
      } else if (point.is(POINT_INTEGER)) {
        value = (double) point.number();
      } else if (point.is(POINT_ATTRIBUTES) && labels.size() <= MAX_LABELS) {
        attribute(point.message(), labels);
      }
    }
    if (!Double.isFinite(value)) {
      return; // Clients send NaN for an average of nothing.
    }
    int characters = name.length();
    for (Map.Entry<String, String> label : labels.entrySet()) {
      characters += label.getKey().length() + label.getValue().length();
    }
    if (series.size() >= MAX_SERIES || labels.size() > MAX_LABELS || characters > MAX_CHARACTERS) {
      dropped++;
    } else {
      series.add(new Series(name, Collections.unmodifiableMap(labels), counter, value));
    }
  }

  private static void attribute(ProtobufFields attribute, Map<String, String> labels) {
    String key = "";
    String value = "";
    while (attribute.next()) {
      if (attribute.is(ATTRIBUTE_KEY)) {
        key = attribute.text();
      } else if (attribute.is(ATTRIBUTE_VALUE)) {
        value = text(attribute.message());
      }
    }
    labels.put(key, value);
  }

  /** Empty for lists, maps and bytes. */
  private static String text(ProtobufFields value) {
    while (value.next()) {
      if (value.is(VALUE_TEXT)) {
        return value.text();
      } else if (value.is(VALUE_BOOLEAN)) {
        return Boolean.toString(value.number() != 0);
      } else if (value.is(VALUE_INTEGER)) {
        return Long.toString(value.number());
      } else if (value.is(VALUE_DOUBLE)) {
        return Double.toString(Double.longBitsToDouble(value.number()));
      }
    }
    return "";
  }
}
