package io.gofka.cli.kubernetes;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollbackTest {
  private static String json(String setting) {
    return setting == null ? "{}" : "{\"kafka.log." + setting.replace("=", "\":") + "}";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retention.hours=720        | retention.hours=24      | retention.ms from 30d to 1d
          retention.ms=-1            |                         | retention.ms from -1 to 7d
          retention.ms=2592000000    | retention.ms="6m"       | retention.ms from 30d to 6m
                                     | retention.bytes="1GiB"  | retention.bytes from -1 to 1GiB
          cleanup.policy=["compact"] |                         | cleanup.policy from compact to delete
          """)
  void defaultsThatDeleteMoreAreRefused(String installed, String former, String change) {
    String refusal =
        assertThrows(StepFailed.class, () -> Rollback.check(json(installed), json(former)))
            .getMessage();
    assertTrue(refusal.contains("kafka.log." + change), refusal);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retention.hours=24 | retention.hours=720
          retention.ms="7d"  |
          retention.ms=null  |
          retention.ms="30x" | retention.hours=24
          """)
  void longerEqualAndMistypedDefaultsAreRolledBack(String installed, String former) {
    assertDoesNotThrow(() -> Rollback.check(json(installed), json(former)));
  }
}
