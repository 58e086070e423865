package io.gofka.schema.language;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads JSON for Avro and JSON Schema: within the limits, and with every digit of a number. */
public final class JsonText {
  /** A tree takes many times the memory of its text. */
  private static final int MAX_TOKENS = 2_000_000;

  private static final int MAX_QUOTED = 60;

  private static final ObjectMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(SchemaLimits.MAX_DEPTH)
                          .maxStringLength(SchemaLimits.MAX_JSON_BYTES)
                          .maxTokenCount(MAX_TOKENS)
                          .build())
                  .build())
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  private JsonText() {}

  /**
   * Of two equal keys the last counts, as in other registries.
   *
   * @throws IllegalArgumentException with line and column
   */
  public static JsonNode schema(byte[] json) {
    return read(json, false);
  }

  /**
   * @throws IllegalArgumentException with line and column, also for a key that is there twice
   */
  public static JsonNode record(byte[] json) {
    return read(json, true);
  }

  private static JsonNode read(byte[] json, boolean uniqueKeys) {
    if (json.length > SchemaLimits.MAX_JSON_BYTES) {
      throw tooLarge();
    }
    try (JsonParser parser = MAPPER.createParser(json)) {
      parser.configure(StreamReadFeature.STRICT_DUPLICATE_DETECTION.mappedFeature(), uniqueKeys);
      JsonNode value = MAPPER.readTree(parser);
      if (value == null || parser.nextToken() != null) {
        throw new IllegalArgumentException("The text must be exactly one JSON value.");
      }
      return value;
    } catch (IOException e) {
      throw malformed(e);
    }
  }

  /** With the keys of all objects in order. */
  public static String sorted(JsonNode value) {
    try {
      return MAPPER
          .writer()
          .with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
          .writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The beginning of a value, for a message. */
  public static String quoted(JsonNode value) {
    if (value.isContainerNode()) {
      return value.isArray() ? "an array" : "an object";
    }
    String text = value.asText();
    text = text.length() > MAX_QUOTED ? text.substring(0, MAX_QUOTED) + "…" : text;
    return value.isTextual() ? '"' + text + '"' : text;
  }

  public static IllegalArgumentException tooLarge() {
    return new IllegalArgumentException(
        "The record is larger than " + (SchemaLimits.MAX_JSON_BYTES >> 20) + " MiB as JSON.");
  }

  /** Jackson's message, without the names of its classes and settings. */
  public static IllegalArgumentException malformed(IOException cause) {
    String why = cause.getMessage();
    if (cause instanceof JsonProcessingException json) {
      JsonLocation at = json.getLocation();
      why =
          json.getOriginalMessage()
                  .replaceAll(", from `.*`| \\((start marker|for \\w+ starting) at .*", "")
              + (at == null
                  ? ""
                  : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ")");
    }
    return new IllegalArgumentException("The text is not valid JSON: " + why, cause);
  }
}
