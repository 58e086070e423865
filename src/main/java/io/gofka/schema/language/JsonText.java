package io.gofka.schema.language;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;

/** Reads JSON for Avro and JSON Schema: within the limits, and with every digit of a number. */
public final class JsonText {
  /** A tree takes many times the memory of its text. */
  private static final int MAX_TOKENS = 2_000_000;

  private static final int MAX_EXPONENT = 1_000;
  private static final int MAX_QUOTED = 60;

  /** Numbers are copied as text, so their length costs no time. */
  private static final JsonFactory STREAMS =
      JsonFactory.builder()
          .streamReadConstraints(
              limits()
                  .maxNestingDepth(SchemaLimits.MAX_SHOWN_DEPTH)
                  .maxNumberLength(SchemaLimits.MAX_JSON_BYTES)
                  .build())
          .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
          .build();

  private static final ObjectMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(limits().maxTokenCount(MAX_TOKENS).build())
                  .build())
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  private JsonText() {}

  private static StreamReadConstraints.Builder limits() {
    return StreamReadConstraints.builder()
        .maxNestingDepth(SchemaLimits.MAX_DEPTH)
        .maxStringLength(SchemaLimits.MAX_JSON_BYTES);
  }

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
      JsonNode value = MAPPER.reader(new SignedZeros(parser)).readTree(withSmallExponents(parser));
      if (value == null || parser.nextToken() != null) {
        throw notOneValue();
      }
      return value;
    } catch (IOException e) {
      throw malformed(e);
    }
  }

  /** Computing with 1e999999999 would not end. */
  private static JsonParser withSmallExponents(JsonParser parser) {
    return new JsonParserDelegate(parser) {
      @Override
      public BigDecimal getDecimalValue() throws IOException {
        BigDecimal value = super.getDecimalValue();
        if (Math.abs((long) value.scale()) > MAX_EXPONENT) {
          throw new JsonParseException(this, "An exponent is beyond " + MAX_EXPONENT);
        }
        return value;
      }
    };
  }

  /**
   * On one line, with its numbers and the order of its keys as they are.
   *
   * @throws IllegalArgumentException with line and column
   */
  public static byte[] compact(byte[] json, int offset) {
    if (json.length - offset > SchemaLimits.MAX_JSON_BYTES) {
      throw tooLarge();
    }
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try (JsonParser in = STREAMS.createParser(json, offset, json.length - offset);
        JsonGenerator out = generator(text)) {
      if (in.nextToken() == null) {
        throw notOneValue();
      }
      JsonTokens.copyValue(in, out);
      if (in.nextToken() != null) {
        throw notOneValue();
      }
    } catch (IOException e) {
      throw malformed(e);
    }
    return text.toByteArray();
  }

  public static JsonGenerator generator(ByteArrayOutputStream text) throws IOException {
    return STREAMS.createGenerator(text);
  }

  private static IllegalArgumentException notOneValue() {
    return new IllegalArgumentException("The text must be exactly one JSON value.");
  }

  /** How a message about a part of a record begins. */
  public static String place(String path) {
    return path.isEmpty() ? "The value" : "The field " + path;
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
                  .replaceAll("Non-standard token '(.*?)'.*", "JSON has no $1; write it in quotes")
                  .replaceAll(
                      ": enable `.*| \\((not recognized as one since|consider enabling) .*", "")
              + (at == null
                  ? ""
                  : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ")");
    }
    return new IllegalArgumentException(
        (cause instanceof StreamConstraintsException
                ? "The JSON is beyond a limit: "
                : "The text is not valid JSON: ")
            + why,
        cause);
  }
}
