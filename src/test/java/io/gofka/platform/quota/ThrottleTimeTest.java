package io.gofka.platform.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Quota;
import org.apache.kafka.common.metrics.QuotaViolationException;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.metrics.stats.Rate;
import org.apache.kafka.common.metrics.stats.TokenBucket;
import org.apache.kafka.server.quota.QuotaUtils;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Random use, with pauses of all lengths, gives the same results as Kafka's own classes. */
class ThrottleTimeTest {
  private static final double LIMIT = 1_000;
  private static final int STEPS = 3_000;

  private final Random random = new Random(1);
  private long nowMs = 1_000_000_000;

  private static MetricConfig config(int samples, int seconds) {
    return new MetricConfig()
        .samples(samples)
        .timeWindow(seconds, TimeUnit.SECONDS)
        .quota(Quota.upperBound(LIMIT));
  }

  private void pause() {
    nowMs += random.nextInt(random.nextInt(15) == 0 ? 20_000 : 600);
  }

  @ParameterizedTest
  @CsvSource({"11, 1", "2, 1", "1, 1", "5, 3"})
  void throttleTimeOfARateIsThatOfKafka(int samples, int seconds) {
    SampledRate ours = new SampledRate(QuotaWindow.ofSeconds(samples, seconds));
    int throttled = 0;
    try (Metrics metrics = new Metrics()) {
      Sensor theirs = metrics.sensor("use", config(samples, seconds));
      theirs.add(metrics.metricName("rate", "test"), new Rate());
      for (int step = 0; step < STEPS; step++) {
        pause();
        int amount = random.nextInt(1_500);
        long expectedMs = 0;
        try {
          theirs.record(amount, nowMs);
        } catch (QuotaViolationException above) {
          expectedMs = QuotaUtils.throttleTime(above, nowMs);
          throttled++;
        }
        ours.add(amount, nowMs);
        assertEquals(expectedMs, ours.throttleMs(LIMIT, nowMs), "step " + step);
      }
    }
    assertTrue(throttled > 0 && throttled < STEPS, "throttled: " + throttled);
  }

  @ParameterizedTest
  @CsvSource({"11, 1", "5, 3"})
  void creditForMutationsIsThatOfKafka(int samples, int seconds) {
    MutationCredit ours = new MutationCredit(QuotaWindow.ofSeconds(samples, seconds), nowMs);
    TokenBucket theirs = new TokenBucket();
    MetricConfig config = config(samples, seconds);
    for (int step = 0; step < STEPS; step++) {
      pause();
      int amount = random.nextInt(2_000) - 100;
      theirs.record(config, amount, nowMs);
      ours.spend(amount, LIMIT, nowMs);
      assertEquals(theirs.measure(config, nowMs), ours.credit(LIMIT, nowMs), 1e-6);
    }
  }
}
