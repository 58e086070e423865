package io.gofka.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.support.Seeds;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Jackson writes random values, and the validator's library, as it comes, says which of them fit.
 */
class JsonRoundTripTest {
  private static final int VALUES_PER_SCHEMA = 20;
  private static final List<String> NAMES = List.of("a", "b", "", "é/~");
  private static final List<String> TYPES =
      List.of("null", "boolean", "integer", "number", "string", "array", "object");
  private static final ObjectMapper JACKSON =
      JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

  private SplittableRandom random;

  @Test
  void valueKeepsItsBytesIfItFitsAndIsRefusedOtherwise() throws IOException {
    for (long seed : Seeds.of(200, 1_000, 3)) {
      random = new SplittableRandom(seed);
      var draft = anyOf(List.of(SpecificationVersion.DRAFT_7, SpecificationVersion.DRAFT_2020_12));
      Map<String, Object> root = schema(2);
      root.put("$schema", draft.getDialectId());
      String text = JACKSON.writeValueAsString(root);
      Schema judge = SchemaRegistry.withDefaultDialect(draft).getSchema(spelledAlike(text));
      ParsedSchema parsed = JsonSchemaTest.parse(text);
      for (int i = 0; i < VALUES_PER_SCHEMA; i++) {
        String value = JACKSON.writeValueAsString(value(2));
        byte[] json = parsed.toJson(value.getBytes(UTF_8), 0);

        if (judge.validate(spelledAlike(value)).isEmpty()) {
          assertEquals(value, new String(parsed.fromJson(json, Optional.empty()), UTF_8), text);
        } else {
          assertThrows(
              IllegalArgumentException.class,
              () -> parsed.fromJson(json, Optional.empty()),
              value + " of " + text);
        }
      }
    }
  }

  /** In JSON Schema, 1.0 equals 1, and -0.0 equals 0. The library tells them apart if nested. */
  private static JsonNode spelledAlike(String json) throws IOException {
    return JACKSON.readTree(json.replaceAll("\\.0(?=[,\\]}]|$)", ""));
  }

  private Map<String, Object> schema(int depth) {
    Map<String, Object> schema = new LinkedHashMap<>();
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      switch (random.nextInt(depth == 0 ? 6 : 11)) {
        case 0 -> schema.put("type", TYPES.subList(random.nextInt(4), random.nextInt(4, 8)));
        case 1 -> schema.put(anyOf(List.of("minimum", "exclusiveMinimum", "maximum")), number());
        case 2 ->
            schema.put(anyOf(List.of("maxLength", "minItems", "maxProperties")), random.nextInt(3));
        case 3 -> schema.put("required", List.of(anyOf(NAMES)));
        case 4 -> schema.put("pattern", anyOf(List.of("^a", "[^\\w-]", "\\d+|\\s", "^\\p{L}")));
        case 5 -> schema.put("enum", Arrays.asList(value(0), value(0), value(1)));
        case 6 -> schema.put("properties", Map.of(anyOf(NAMES), schema(depth - 1)));
        case 7 -> schema.put("items", Map.of("$ref", "#"));
        case 8 ->
            schema.put(
                anyOf(List.of("allOf", "anyOf", "oneOf")),
                List.of(schema(depth - 1), schema(depth - 1)));
        default ->
            schema.put(anyOf(List.of("items", "additionalProperties", "not")), schema(depth - 1));
      }
    }
    return schema;
  }

  private Object value(int depth) {
    return switch (random.nextInt(depth == 0 ? 3 : 6)) {
      case 0 -> anyOf(Arrays.asList(null, true, false));
      case 1 -> number();
      case 2 -> anyOf(List.of("", "a", "-1", "é", "😀", "\0\n\"\\/"));
      case 3 -> Stream.generate(() -> value(depth - 1)).limit(random.nextInt(3)).toList();
      default -> {
        Map<String, Object> object = new LinkedHashMap<>();
        random
            .ints(random.nextInt(4), 0, NAMES.size())
            .forEach(i -> object.put(NAMES.get(i), value(depth - 1)));
        yield object;
      }
    };
  }

  private Number number() {
    return anyOf(
        List.<Number>of(
            0,
            -0.0,
            1,
            1.0,
            1e300,
            new BigDecimal("1.50"),
            BigInteger.TEN.pow(30),
            random.nextLong(),
            random.nextGaussian()));
  }

  private <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
