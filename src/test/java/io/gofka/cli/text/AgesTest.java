package io.gofka.cli.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgesTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0 s",
    "350, 350 ms",
    "12999, 12 s",
    "60000, 1 min",
    "90000, 1 min 30 s",
    "4800000, 1 h 20 min",
    "43200000, 12 h",
    "183600000, 2 d 3 h",
    "3024000000, 35 d"
  })
  void twoUnitsAreShownAtMost(long ms, String text) {
    assertEquals(text, Ages.text(Duration.ofMillis(ms)));
  }
}
