package io.gofka.tools.schema;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Lays a schema out for people; registries keep JSON in one line. Not for an event loop. */
public final class SchemaText {
  private static final JsonFactory JSON = new JsonFactory();
  private static final int MAX_CHARS_OF_INLINE_PART = 80;

  /** Keeps the text of a deeply nested schema within a few times its size. */
  private static final int MAX_INDENTED_DEPTH = 16;

  private SchemaText() {}

  public static String formatted(Schema schema) {
    if (schema.type() == SchemaType.PROTOBUF) {
      return schema.text().strip();
    }
    try (JsonParser json = JSON.createParser(schema.text())) {
      return json.nextToken() == null ? "" : value(json, 0);
    } catch (IOException notJson) {
      return schema.text().strip();
    }
  }

  /** A short part stays in one line, so that a field is one line of a difference. */
  private static String value(JsonParser json, int depth) throws IOException {
    JsonToken first = json.currentToken();
    if (!first.isStructStart()) {
      return first == JsonToken.VALUE_STRING ? quoted(json.getText()) : json.getText();
    }
    boolean object = first == JsonToken.START_OBJECT;
    List<String> parts = new ArrayList<>();
    while (!json.nextToken().isStructEnd()) {
      String name = object ? quoted(json.currentName()) + ": " : "";
      if (object) {
        json.nextToken();
      }
      parts.add(name + value(json, depth + 1));
    }
    String inline = String.join(", ", parts);
    boolean flat =
        depth > 0 && inline.length() <= MAX_CHARS_OF_INLINE_PART && !inline.contains("{");
    String line = "\n" + "  ".repeat(depth);
    String body =
        flat || depth >= MAX_INDENTED_DEPTH
            ? inline
            : line + "  " + String.join("," + line + "  ", parts) + line;
    return object ? "{" + body + "}" : "[" + body + "]";
  }

  private static String quoted(String text) {
    return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
  }
}
