package io.gofka.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {
  @ParameterizedTest
  @CsvSource({
    "250ms,250",
    "5s,5000",
    "10m,600000",
    "1w,604800000",
    "2h,7200000",
    "7d,604800000",
    "1h30m,5400000",
    "1.5s,1500",
    "42,42",
    "' 3s ',3000",
    "0,0",
    "5 s,5000",
    "5sec,5000",
    "5 Seconds,5000",
    "1 minute,60000",
    "90 mins,5400000",
    "2 hrs,7200000",
    "1 day 12 hours,129600000",
    "20 millis,20",
    "'5\u00a0s',5000"
  })
  void durationsAreReadAsPeopleWriteThem(String text, long ms) {
    assertEquals(ms, Durations.parseMs(text));
    assertEquals(ms, Durations.parseMs(Durations.format(ms)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "s",
        "-1s",
        "1e3",
        "0.1ms",
        "9999999999999999999",
        "1d1",
        "5 parsecs",
        "5us",
        "5ss",
        "1,5s",
        "5 months",
        "10M",
        "5 5"
      })
  void whatIsNoDurationIsRefused(String text) {
    assertThrows(IllegalArgumentException.class, () -> Durations.parseMs(text));
  }
}
