package io.gofka.streams.operator;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.streams.Change;
import io.gofka.streams.Window;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PlainValuesTest {
  private record Line(String item, int count) {}

  private record Item(String name, int count) {}

  private record Name(String item, long count) {}

  private record Masked(String secret) {
    @Override
    public String secret() {
      return "***";
    }
  }

  private record Doubled(int number) {
    Doubled {
      number *= 2;
    }
  }

  private record Copied(Set<String> tags, Map<String, Integer> counts) {
    Copied {
      tags = Set.copyOf(tags);
      counts = Map.copyOf(counts);
    }
  }

  /** Its users can't set its field. */
  private static final class Hide {
    private int count;

    @Override
    public String toString() {
      return "" + count++;
    }
  }

  private static class Entity {
    long id = 7;
  }

  private static final class Bean extends Entity {
    private transient Object detail = "default";

    void setDetail(Object detail) {
      this.detail = detail;
    }
  }

  private static PlainValues<Object> afterRestart() {
    return new PlainValues<>(List.of(PlainValuesTest.class.getClassLoader()));
  }

  private static Object restored(Object value) {
    return afterRestart().decode(afterRestart().encode(value));
  }

  static Stream<Object> plainValues() {
    ZonedDateTime twiceADay =
        ZonedDateTime.of(2026, 10, 25, 2, 30, 0, 1, ZoneId.of("Europe/Berlin"))
            .withLaterOffsetAtOverlap();
    return Stream.of(
        "",
        "größe 😀 \ud800",
        "x".repeat(70_000),
        List.of('c', true, (byte) -1, (short) 2, 3, 4L, 0.1f, -0.0, Double.NaN, Double.MIN_VALUE),
        List.of(new BigDecimal("1.500"), BigInteger.TEN.pow(30), new UUID(1, 2)),
        Date.from(Instant.ofEpochMilli(-1)),
        List.of(Instant.MAX, Duration.ofNanos(-1), twiceADay, twiceADay.toOffsetDateTime()),
        List.of(twiceADay.toLocalDate(), twiceADay.toLocalTime(), twiceADay.toLocalDateTime()),
        Arrays.asList(null, Optional.empty(), Optional.of(DayOfWeek.MONDAY)),
        Map.of(new Line("a", 1), Set.of(1L), "empty", Collections.emptyMap()),
        new Window<>("k", Instant.EPOCH, Instant.EPOCH, new Change<>(1, null, new Line(null, 2))));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource
  void plainValues(Object value) {
    assertEquals(value, restored(value));
  }

  @Test
  void componentIsKeptAlthoughItsAccessorHidesIt() {
    var masked = new Masked("the component");

    assertEquals("***", masked.secret());
    assertEquals(masked, restored(masked));
  }

  @Test
  void javaBeanKeepsAllFieldsWhateverItsConstructorSets() {
    var inner = new Bean();
    inner.id = 8;
    inner.setDetail(null);
    var outer = new Bean();
    outer.setDetail(List.of(inner));

    var restored = (Bean) ((List<?>) ((Bean) restored(outer)).detail).get(0);
    assertEquals(8, restored.id);
    assertEquals(null, restored.detail);
  }

  @Test
  void bytesAndTheOrderOfASetAreKept() {
    assertArrayEquals(new byte[] {0, -1}, (byte[]) restored(new byte[] {0, -1}));
    assertEquals("[3, 1, 2]", restored(new LinkedHashSet<>(List.of(3, 1, 2))).toString());
  }

  /** A copy may have another order, above all where keys have equal hashes, as these have. */
  @Test
  void recordThatCopiesItsSetsAndMapsIsPlain() {
    List<String> keys = List.of("AaAa", "AaBB", "BBAa", "BBBB", "a", "b", "c", "d", "e", "f", "g");
    for (int size = 0; size <= keys.size(); size++) {
      Map<String, Integer> counts = new LinkedHashMap<>();
      keys.subList(0, size).forEach(key -> counts.put(key, counts.size()));
      var value = new Copied(counts.keySet(), counts);

      assertEquals(value, restored(value));
    }
  }

  @Test
  void classThatARestartWouldNotFindIsRefused() {
    var values = new PlainValues<>(List.of(ClassLoader.getPlatformClassLoader()));

    assertThrows(PlainValues.NotPlainException.class, () -> values.encode(new Line("a", 1)));
  }

  @Test
  void valueThatWouldComeBackDifferentIsRefused() {
    Set<String> ignoringCase = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    List<Object> cycle = new ArrayList<>();
    cycle.add(cycle);
    var ownDetail = new Bean();
    ownDetail.setDetail(ownDetail);

    for (Object value :
        List.of(
            new Hide(),
            new Object(),
            Optional.of(new Hide()),
            ownDetail,
            new Doubled(1),
            ignoringCase,
            Collections.unmodifiableSet(ignoringCase),
            new ArrayDeque<>(),
            cycle)) {
      assertThrows(PlainValues.NotPlainException.class, () -> afterRestart().encode(value));
    }
  }

  @Test
  void recordWhoseClassHasChangedIsNotGuessed() {
    assertTrue(failureAs(Item.class).contains("had the components [item, count], and has [name"));
    assertEquals(new Name("a", 1), afterRestart().decode(lineAs(Name.class)));
  }

  @Test
  void storedNameOfAnotherClassCreatesNoObject() {
    assertTrue(failureAs(Hide.class).contains("is not a record"));
  }

  private static String failureAs(Class<?> type) {
    return assertThrows(IllegalArgumentException.class, () -> afterRestart().decode(lineAs(type)))
        .getMessage();
  }

  /** The name of the other class must be as long as that of {@link Line}. */
  private static byte[] lineAs(Class<?> type) {
    return new String(afterRestart().encode(new Line("a", 1)), ISO_8859_1)
        .replace(Line.class.getName(), type.getName())
        .getBytes(ISO_8859_1);
  }
}
