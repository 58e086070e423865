package io.gofka.tools.inspect;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.gofka.schema.language.JsonTokens;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Users' JSON, read token by token: every number stays as it was written. */
final class JsonText {
  static final JsonFactory FACTORY =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder().maxNumberLength(Integer.MAX_VALUE).build())
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .disable(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
          .build();

  private static final Pattern HALF_OF_PAIR = Pattern.compile("\\p{Cs}");

  private JsonText() {}

  /** For finding fields. It also reads NaN and Infinity, which Python writes without quotes. */
  static JsonParser lenientParser(byte[] json) throws IOException {
    return FACTORY
        .createParser(json)
        .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS.mappedFeature());
  }

  /** A string may hold half of a surrogate pair, which UTF-8 can store only as an escape. */
  private static String withEscapedHalves(String json) {
    for (int i = 0; i < json.length(); i++) {
      if (Character.isSurrogate(json.charAt(i))) {
        return HALF_OF_PAIR
            .matcher(json)
            .replaceAll(half -> "\\\\u" + HexFormat.of().toHexDigits(half.group().charAt(0)));
      }
    }
    return json;
  }

  /** Whether JSON has the text between quotes as it is. */
  private static boolean needsNoEscape(String text) {
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      if (each < ' ' || each == '"' || each == '\\' || Character.isSurrogate(each)) {
        return false;
      }
    }
    return true;
  }

  static String quoted(String text) {
    if (needsNoEscape(text)) {
      return '"' + text + '"';
    }
    return '"'
        + withEscapedHalves(new String(JsonStringEncoder.getInstance().quoteAsString(text)))
        + '"';
  }

  /** What a string stands for, or else the JSON itself; in UTF-8. */
  static byte[] unquoted(String json) {
    if (json.startsWith("\"")) {
      try (JsonParser parser = FACTORY.createParser(json)) {
        parser.nextToken();
        return parser.getText().getBytes(StandardCharsets.UTF_8);
      } catch (IOException tooLong) {
        // It keeps its quotes.
      }
    }
    return json.getBytes(StandardCharsets.UTF_8);
  }

  /** The one value that these bytes hold, without white space. */
  static String compact(byte[] json) throws BadDataException {
    try (JsonParser parser = FACTORY.createParser(json)) {
      if (parser.nextToken() == null) {
        throw new BadDataException("not JSON: there is nothing");
      }
      String text = compact(parser);
      if (parser.nextToken() != null) {
        throw new JsonParseException(parser, "Trailing token", parser.currentTokenLocation());
      }
      return text;
    } catch (JsonProcessingException malformed) {
      var at = malformed.getLocation();
      throw new BadDataException(
          "not JSON: "
              + malformed.getOriginalMessage().replaceFirst("(?s)\\s*[:(].*", "")
              + (at == null
                  ? ""
                  : " at "
                      + (at.getLineNr() > 1 ? "line " + at.getLineNr() + ", " : "")
                      + "column "
                      + at.getColumnNr()));
    } catch (IOException malformed) {
      throw new BadDataException("not JSON: " + malformed.getMessage());
    }
  }

  /** The value that begins at the parser's token; the parser ends at the value's last token. */
  static String compact(JsonParser parser) throws IOException {
    var text = new StringWriter();
    try (JsonGenerator out = FACTORY.createGenerator(text)) {
      JsonTokens.copyValue(parser, out);
    }
    return withEscapedHalves(text.toString());
  }

  /** Whether the bytes begin as an object, an array or a string does. */
  static boolean looksLikeJson(byte[] bytes) {
    for (byte each : bytes) {
      if (each > ' ') {
        return each == '{' || each == '[' || each == '"';
      }
    }
    return false;
  }
}
