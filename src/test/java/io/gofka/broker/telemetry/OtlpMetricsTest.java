package io.gofka.broker.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.record.compression.Codec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.telemetry.internals.ClientTelemetryUtils;
import org.apache.kafka.common.telemetry.internals.MetricKey;
import org.apache.kafka.common.telemetry.internals.SinglePointMetric;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.MetricsData;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads what Kafka's client writes. */
class OtlpMetricsTest {
  private static final RequestedMetrics WANTED = new RequestedMetrics(List.of("a."), 1_000);

  private static final List<SinglePointMetric> EXAMPLE =
      List.of(
          gauge("a.long", Map.of("topic", "t"), -7L),
          gauge("a.nothing", Map.of(), Double.NaN),
          gauge("b.unwanted", Map.of(), 1.0),
          SinglePointMetric.sum(new MetricKey("a.total"), 2.5, true, Instant.EPOCH, Set.of()));

  private static SinglePointMetric gauge(String name, Map<String, String> labels, Number value) {
    return SinglePointMetric.gauge(new MetricKey(name, labels), value, Instant.EPOCH, Set.of());
  }

  private static ByteBuffer written(List<SinglePointMetric> metrics, Codec codec)
      throws IOException {
    ScopeMetrics.Builder scope = ScopeMetrics.newBuilder();
    metrics.forEach(metric -> scope.addMetrics(metric.builder()));
    MetricsData data =
        MetricsData.newBuilder()
            .addResourceMetrics(ResourceMetrics.newBuilder().addScopeMetrics(scope))
            .build();
    return ClientTelemetryUtils.compress(data, CompressionType.forId(codec.id()));
  }

  @ParameterizedTest
  @EnumSource(Codec.class)
  void requestedGaugesAndSumsAreRead(Codec codec) throws IOException {
    assertEquals(
        List.of(
            new Series("a.long", Map.of("topic", "t"), false, -7),
            new Series("a.total", Map.of(), true, 2.5)),
        OtlpMetrics.read(written(EXAMPLE, codec), codec, 1_000, WANTED).series());
  }

  @Test
  void sizeIsLimitedAfterDecompression() throws IOException {
    ByteBuffer small = written(Collections.nCopies(1_000, EXAMPLE.get(0)), Codec.GZIP);
    ApiException refused =
        assertThrows(ApiException.class, () -> OtlpMetrics.read(small, Codec.GZIP, 9_000, WANTED));
    assertEquals(ErrorCode.TELEMETRY_TOO_LARGE, refused.errorCode());
  }

  @Test
  void seriesAboveALimitAreDropped() throws IOException {
    var many = Collections.nCopies(OtlpMetrics.MAX_SERIES + 3, EXAMPLE.get(0));
    var wide = List.of(gauge("a." + "x".repeat(OtlpMetrics.MAX_CHARACTERS), Map.of(), 1));
    assertEquals(3, read(written(many, Codec.NONE)).dropped());
    assertEquals(new OtlpMetrics.Read(List.of(), 1), read(written(wide, Codec.NONE)));
  }

  private static OtlpMetrics.Read read(ByteBuffer plain) {
    return OtlpMetrics.read(plain, Codec.NONE, Integer.MAX_VALUE, WANTED);
  }

  @Test
  void damagedBytesAreReadOrRefusedAndNothingElseHappens() throws IOException {
    ByteBuffer whole = written(EXAMPLE, Codec.NONE).slice();
    for (int length = 1; length < whole.remaining(); length++) {
      ByteBuffer part = whole.slice(0, length);
      assertThrows(ApiException.class, () -> read(part));
    }
    Random random = new Random(1);
    for (int round = 0; round < 2_000; round++) {
      ByteBuffer damaged = ByteBuffer.allocate(whole.remaining()).put(whole.duplicate()).flip();
      damaged.put(random.nextInt(damaged.remaining()), (byte) random.nextInt());
      try {
        read(damaged);
      } catch (ApiException refused) {
        assertEquals(ErrorCode.INVALID_RECORD, refused.errorCode());
      }
    }
  }
}
