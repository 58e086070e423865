package io.gofka.streams.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.client.Topic;
import io.gofka.common.http.Variables;
import io.gofka.streams.Streams;
import io.gofka.streams.operator.Times;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeSettingsTest {
  private static final String VARIABLE = "GOFKA_STREAMS_IDLE_AFTER";

  private final Streams app = Streams.named("app");
  private final Properties properties = new Properties();

  private OptionalLong idleAfterMs(Map<String, String> environment) {
    var variables = new Variables(environment, properties);
    return Description.of(app).topology().withDefaultsOf(variables).time().idleAfterMs();
  }

  @Test
  void idleAfterComesFromTheProgramOrElseThePropertyOrElseTheVariable() {
    app.stream(Topic.ofStrings("in"));
    assertEquals(OptionalLong.empty(), idleAfterMs(Map.of()));
    assertEquals(OptionalLong.of(120_000), idleAfterMs(Map.of(VARIABLE, "2m")));

    properties.setProperty("gofka.streams.idle.after", "10s");
    assertEquals(OptionalLong.of(10_000), idleAfterMs(Map.of(VARIABLE, "2m")));

    app.idleAfter(Duration.ofSeconds(1));
    assertEquals(OptionalLong.of(1_000), idleAfterMs(Map.of(VARIABLE, "2m")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"10", "0s", "-1s", "soon"})
  void badValueIsRefusedByName(String value) {
    var refused =
        assertThrows(IllegalArgumentException.class, () -> idleAfterMs(Map.of(VARIABLE, value)));

    assertEquals(
        VARIABLE + " takes a duration above zero, such as 10s or 5m; not '" + value + "'",
        refused.getMessage());
  }

  @Test
  void ignoredWriterNeedsTheNameOfAnApplication() {
    assertThrows(IllegalArgumentException.class, () -> app.ignoreWriter("two words"));
  }

  @Test
  void writerIsAwaitedWithoutLimitByDefault() {
    assertEquals(Times.FOREVER_MS, TimeSettings.DEFAULT.writerWaitMs());
  }

  @ParameterizedTest
  @ValueSource(strings = {"gofka.streams.ignore.writers", "gofka.streams.trust.partitioning"})
  void badListIsRefusedByName(String property) {
    properties.setProperty(property, "a;b");
    var refused = assertThrows(IllegalArgumentException.class, () -> idleAfterMs(Map.of()));

    assertEquals(property + " takes names, separated by commas; not 'a;b'", refused.getMessage());
  }
}
