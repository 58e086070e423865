package io.gofka.schema.language;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;

/** Copies JSON token by token. Unlike {@link JsonText}, it doesn't load jackson-databind. */
public final class JsonTokens {
  private JsonTokens() {}

  /**
   * Copies the value that begins at the parser's token, with every number as it was written. The
   * parser ends at the value's last token.
   */
  public static void copyValue(JsonParser in, JsonGenerator out) throws IOException {
    int depth = 0;
    do {
      JsonToken token = in.currentToken();
      depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
      if (isNotFinite(in)) {
        out.writeString(in.getText());
      } else if (token.isNumeric()) {
        out.writeNumber(in.getText());
      } else {
        out.copyCurrentEvent(in);
      }
    } while (depth > 0 && in.nextToken() != null);
  }

  /** Whether a lenient parser is at NaN or an infinity, which JSON has only as a string. */
  public static boolean isNotFinite(JsonParser in) throws IOException {
    return in.hasToken(JsonToken.VALUE_NUMBER_FLOAT)
        && !Character.isDigit(in.getTextCharacters()[in.getTextOffset() + in.getTextLength() - 1]);
  }
}
