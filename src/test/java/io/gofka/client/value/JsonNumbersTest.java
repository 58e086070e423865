package io.gofka.client.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.type.TypeReference;
import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.client.consume.DeadLetter;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Jackson 2 and 3 make of numbers, and how a failure is told. */
class JsonNumbersTest {
  record Order(String id, long cents) {}

  record CheckedOrder(Long cents) {
    CheckedOrder {
      Objects.requireNonNull(cents, "cents");
    }
  }

  record Gift(Long cents) {}

  record Tip(OptionalLong cents) {}

  record Mixed(long cents, double rate, BigDecimal price, Object any) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Refund.class, name = "refund"))
  interface Event {}

  record Refund(long cents) implements Event {}

  private static final List<Class<?>> WHOLE_TYPES =
      List.of(
          byte.class,
          Byte.class,
          short.class,
          Short.class,
          int.class,
          Integer.class,
          long.class,
          Long.class,
          BigInteger.class,
          AtomicInteger.class,
          AtomicLong.class,
          OptionalInt.class,
          OptionalLong.class);

  private static Codec<Object> codec(int jackson, Type type) {
    return jackson == 2 ? Codecs.json(type) : new Jackson3Codec<>(type);
  }

  private static StoredRecord stored(String json) {
    return new StoredRecord("orders", 3, 4711, 0, null, json.getBytes(UTF_8), List.of());
  }

  private static Object read(int jackson, Type type, String json) {
    return new TypedRecord<>(stored(json), Codec.string(), codec(jackson, type)).value();
  }

  private static GofkaException refusal(int jackson, Type type, String json) {
    return assertThrows(
        GofkaException.BadData.class, () -> read(jackson, type, json), json + " as " + type);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void fractionIsRefusedByEveryWholeType(int jackson) {
    String message = refusal(jackson, Order.class, "{\"cents\":12.99}").getMessage();
    assertTrue(message.matches(".*12.99 is not a whole number.*\"cents\".*"), message);
    for (Class<?> type : WHOLE_TYPES) {
      for (String number : List.of("12.99", "-0.5", "1e-999999999", "1.00000000000000000001")) {
        refusal(jackson, type, number);
        refusal(jackson, type.arrayType(), "[1," + number + "]");
      }
    }
    refusal(jackson, new TypeReference<Map<String, List<Long>>>() {}.getType(), "{\"a\":[1,2.5]}");
  }

  /** Jackson buffers the fields that come before the type's name. */
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void bufferedNumberIsCheckedToo(int jackson) {
    refusal(jackson, Event.class, "{\"cents\":12.99,\"kind\":\"refund\"}");
    assertEquals(
        new Refund(9007199254740993L),
        read(jackson, Event.class, "{\"cents\":9007199254740993.0,\"kind\":\"refund\"}"));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void wholeNumberIsReadExactlyInEveryNotation(int jackson) {
    for (Class<?> type : WHOLE_TYPES) {
      assertEquals(read(jackson, type, "12").toString(), read(jackson, type, "12.0").toString());
    }
    assertArrayEquals(
        new long[] {1000, 0, 9007199254740993L, Long.MIN_VALUE, 7},
        (long[])
            read(jackson, long[].class, "[1e3,-0.0,9007199254740993.0,-9223372036854775808.0,7]"));
    assertEquals(
        new Mixed(1000, 0.5, new BigDecimal("12.0"), 12.0),
        read(jackson, Mixed.class, "{\"cents\":1e3,\"rate\":0.5,\"price\":12.0,\"any\":12.0}"));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void numberOutsideTheRangeOfItsTypeIsRefused(int jackson) {
    Map.of(
            byte.class, "128",
            short.class, "32768",
            int.class, "2147483648",
            long.class, "9223372036854775808")
        .forEach(
            (type, number) -> {
              for (String json :
                  List.of(number, number + ".0", '"' + number + '"', "1e999999999")) {
                refusal(jackson, type, json);
              }
            });
    refusal(jackson, new TypeReference<Map<Byte, String>>() {}.getType(), "{\"200\":\"a\"}");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void binaryDataMayHaveUnsignedBytesOrBeBase64(int jackson) {
    assertArrayEquals(new byte[] {-1, -1}, (byte[]) read(jackson, byte[].class, "[255,-1]"));
    assertArrayEquals(new byte[] {-1, -1}, (byte[]) read(jackson, byte[].class, "\"//8=\""));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void missingFieldIsNullUnlessTheConstructorRefusesIt(int jackson) {
    for (String json : List.of("{}", "{\"cents\":null}")) {
      assertEquals(new Gift(null), read(jackson, Gift.class, json));
      refusal(jackson, CheckedOrder.class, json);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void missingOptionalNumberIsEmpty(int jackson) {
    for (String json : List.of("{}", "{\"cents\":null}")) {
      assertEquals(new Tip(OptionalLong.empty()), read(jackson, Tip.class, json));
    }
  }

  @Test
  void mapperOfTheUserKeepsItsRules() {
    var mapper = new com.fasterxml.jackson.databind.ObjectMapper();
    assertEquals(12L, Codec.json(Long.class, mapper).decode("12.99".getBytes(UTF_8)));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void reasonOfADeadLetterIsOneLineWithThePosition(int jackson) {
    for (String json :
        List.of("{not json", "{\"id\":\"a\"", "{\"cents\":\"a\\nb\"}", "{\"cents\":1.5}")) {
      var letter =
          new DeadLetter(stored(json), refusal(jackson, Order.class, json))
              .to(Topic.of("dead", Codec.bytes(), Codec.bytes()), 0);
      String reason =
          RecordToSend.of(letter).encode(0).headers().stream()
              .filter(header -> header.name().equals("dead-letter-reason"))
              .map(header -> new String(header.value(), UTF_8))
              .findFirst()
              .orElseThrow();
      assertTrue(
          reason.matches(
              ".*can't be decoded: (?!.*(Exception|Source|REDACTED)).* at (line 1, column|byte) \\d+.*"),
          reason);
    }
  }
}
