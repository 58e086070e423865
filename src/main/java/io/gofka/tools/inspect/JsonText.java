package io.gofka.tools.inspect;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.gofka.schema.language.JsonTokens;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;

/** Users' JSON, read token by token: every number stays as it was written. */
final class JsonText {
  static final JsonFactory FACTORY =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .disable(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
          .build();

  private JsonText() {}

  static String quoted(String text) {
    return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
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
    return text.toString();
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
