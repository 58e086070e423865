package io.gofka.client.value;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.JsonType;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class JsonCodecTest {
  record Visit(
      String page,
      Instant at,
      LocalDate day,
      OffsetDateTime local,
      Duration time,
      List<Long> ids) {}

  record Order(String id, long cents) {}

  private static final Visit VISIT =
      new Visit(
          "/shop",
          Instant.parse("2026-01-01T09:14:00.123456789Z"),
          LocalDate.of(2026, 1, 1),
          OffsetDateTime.parse("2026-01-01T10:14:00+01:00"),
          Duration.ofSeconds(90),
          List.of(1L, Long.MAX_VALUE));

  private static final Codec<Order> ORDERS = Codec.json(Order.class);

  @Test
  void timesAreWrittenAsIsoTexts() {
    assertEquals(
        "{\"page\":\"/shop\",\"at\":\"2026-01-01T09:14:00.123456789Z\",\"day\":\"2026-01-01\","
            + "\"local\":\"2026-01-01T10:14:00+01:00\",\"time\":\"PT1M30S\","
            + "\"ids\":[1,9223372036854775807]}",
        new String(Codec.json(Visit.class).encode(VISIT), StandardCharsets.UTF_8));
  }

  @Test
  void whatWasWrittenIsReadAgainWithItsTimeZone() {
    Codec<Visit> visits = Codec.json(Visit.class);
    assertEquals(VISIT, visits.decode(visits.encode(VISIT)));
  }

  /** As in Spring Boot 4, which has only Jackson 3. */
  @Test
  void jackson3WritesAndReadsTheSame() {
    Codec<Visit> visits = new Jackson3Codec<>(Visit.class);
    assertArrayEquals(Codec.json(Visit.class).encode(VISIT), visits.encode(VISIT));
    assertEquals(VISIT, visits.decode(visits.encode(VISIT)));
    byte[] otherVersion = "{\"cents\":5,\"new\":{}}".getBytes(StandardCharsets.UTF_8);
    assertEquals(
        ORDERS.decode(otherVersion), new Jackson3Codec<>(Order.class).decode(otherVersion));
  }

  @Test
  void unknownFieldsAreIgnored() {
    assertEquals(new Order("o-1", 950), decode("{\"id\":\"o-1\",\"new\":{},\"cents\":950}"));
  }

  @Test
  void whatIsNoJsonOfThisTypeIsRefused() {
    for (String wrong : List.of("", "{", "[]", "{\"cents\":\"much\"}", "{\"cents\":5} more")) {
      assertThrows(UncheckedIOException.class, () -> decode(wrong), wrong);
    }
  }

  private static Order decode(String json) {
    return ORDERS.decode(json.getBytes(StandardCharsets.UTF_8));
  }

  /** As in application servers, and where classes are loaded anew while a program runs. */
  @Test
  void classesOfOtherLoadersCanBeUsed() throws Exception {
    URL tests = JsonCodecTest.class.getProtectionDomain().getCodeSource().getLocation();
    try (var loader = new OnlyOwnClasses(tests)) {
      Class<?> order = loader.loadClass(Order.class.getName());
      Codec<?> codec = Codec.json(order);
      Object decoded =
          codec.decode("{\"id\":\"o-1\",\"cents\":5}".getBytes(StandardCharsets.UTF_8));
      assertEquals(order, decoded.getClass());
      assertEquals("Order[id=o-1, cents=5]", decoded.toString());
    }
  }

  @Test
  void withoutJacksonTheMessageNamesWhatToAdd() throws Exception {
    URL classes = Codec.class.getProtectionDomain().getCodeSource().getLocation();
    try (var withoutJackson = new OnlyOwnClasses(classes)) {
      Class<?> codec = withoutJackson.loadClass(Codec.class.getName());
      Throwable cause =
          assertThrows(
                  InvocationTargetException.class,
                  () -> codec.getMethod("json", Class.class).invoke(null, String.class))
              .getCause();
      assertEquals(IllegalStateException.class, cause.getClass());
      assertTrue(
          cause.getMessage().contains("com.fasterxml.jackson.core:jackson-databind"),
          cause.getMessage());
    }
  }

  /** Sees the classes of this project and those of the JDK. */
  private static final class OnlyOwnClasses extends URLClassLoader {
    OnlyOwnClasses(URL classes) {
      super(new URL[] {classes}, ClassLoader.getPlatformClassLoader());
    }
  }

  @Test
  void genericTypeIsReadWithItsElementsByBothJacksons() {
    var type = new JsonType<Map<Long, List<Order>>>() {};
    byte[] json = "{\"7\":[{\"id\":\"a\",\"cents\":5}]}".getBytes(StandardCharsets.UTF_8);
    Map<Long, List<Order>> orders = Map.of(7L, List.of(new Order("a", 5)));
    for (var codec : List.of(Codec.json(type), Codec.json(type, new ObjectMapper()))) {
      assertEquals(orders, codec.decode(json));
      assertArrayEquals(json, codec.encode(orders));
    }
  }

  @Test
  <T> void genericTypeWithAVariableIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> new JsonType<List<? extends T[]>>() {});
  }
}
