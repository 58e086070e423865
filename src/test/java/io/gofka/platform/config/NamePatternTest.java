package io.gofka.platform.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NamePatternTest {
  private static List<String> matching(String pattern, String... ids) {
    return new NamePattern(pattern, "ids").filter(List.of(ids), Function.identity());
  }

  private static void assertInvalid(Executable use) {
    assertEquals(
        ErrorCode.INVALID_REGULAR_EXPRESSION, assertThrows(ApiException.class, use).errorCode());
  }

  @Test
  void wholeIdMustMatch() {
    assertEquals(List.of("app-1"), matching("app-\\d", "app-1", "app-12", "my-app-1"));
    assertEquals(List.of("APP", "äpp"), matching("(?i)[aÄ]pp", "APP", "äpp", "opp"));
  }

  @Test
  void usualCountsAreAllowed() {
    String id = "app-" + new UUID(1, 2);
    assertEquals(List.of(id), matching("app-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", id, "app"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(",
        "(a)\\1",
        "((a{1000}){1000}){1000}",
        "((a{1,1000}){0,1000}){1000,}",
        "a{1000}\\Q\\E{1000}\\Q\\E{1000}",
        "a{1000}b{1000}c{1000}",
        "(?i)\u1c80",
        "(?si:[\\x{0}-\\x{2000}])"
      })
  void patternThatIsWrongOrTooExpensiveToCompileIsRefused(String pattern) {
    assertInvalid(() -> new NamePattern(pattern, "ids"));
  }

  @Test
  void lengthIsLimited() {
    String longest = "a".repeat(NamePattern.MAX_LENGTH);
    assertEquals(List.of(longest), matching(longest, longest));
    assertInvalid(() -> new NamePattern(longest + "a", "ids"));
  }

  @Test
  void deepestPatternsFitOnTheStack() {
    assertEquals(List.of("a"), matching("(".repeat(499) + "a" + ")".repeat(499), "a"));
    assertEquals(List.of("a"), matching("(?:a?){990}", "a"));
    assertEquals(List.of("a"), matching("a{0,990}", "a"));
  }

  @Test
  void workForAllIdsTogetherIsLimited() {
    List<String> many = Collections.nCopies(100_000, "a".repeat(100));
    assertInvalid(() -> new NamePattern("(?:a?){500}", "ids").filter(many, Function.identity()));
  }
}
