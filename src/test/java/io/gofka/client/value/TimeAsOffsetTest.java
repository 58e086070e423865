package io.gofka.client.value;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeAsOffsetTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "1735707600, 10, @1735707600000 or 2025-01-01T05:00:00Z",
    "1735707600000, 10, @1735707600000 or 2025-01-01T05:00:00Z",
    "1735707600000000, 10, @1735707600000 or 2025-01-01T05:00:00Z",
    "20250101, 10, 2025-01-01T00:00",
    "202501010914, 10, 2025-01-01T09:14",
    "1735707600, 1735707600,",
    "1735707600, 1735707000,",
    "20250000, 10,",
    "1000000000, 10,",
    "2147483647, 10,",
    "9223372036854775807, 10,"
  })
  void onlyARecentTimeFarBeyondEveryEndIsNoOffset(long offset, long end, String time) {
    assertEquals(Optional.ofNullable(time), TimeAsOffset.meant(offset, List.of(0L, end), NOW));
  }
}
