package io.gofka.tools.inspect;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.gofka.schema.language.JsonTokens;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/**
 * A way into JSON, such as {@code .items[0].sku}. It reads no further than it must and builds no
 * tree. A name that meets an array is looked for in each element.
 */
record JsonPath(List<Step> steps) {
  sealed interface Step {}

  record Name(String name) implements Step {}

  /** An element of an array, or {@link #EACH}. */
  record Index(int index) implements Step {
    static final Index EACH = new Index(-1);
  }

  /** What happens with an array at the end of the path. */
  enum LastArray {
    WHOLE,
    ELEMENTS
  }

  /** Whether a value at this path passes the test. Bytes that aren't JSON have no values. */
  boolean anyMatch(byte[] json, LastArray lastArray, Predicate<FieldValue> test) {
    try (JsonParser parser = JsonText.lenientParser(json)) {
      return parser.nextToken() != null && anyMatch(parser, 0, lastArray, test);
    } catch (IOException notJson) {
      return false;
    }
  }

  /** Without a match the parser ends at the value's last token, unless nothing more is wanted. */
  private boolean anyMatch(
      JsonParser parser, int depth, LastArray lastArray, Predicate<FieldValue> test)
      throws IOException {
    JsonToken token = parser.currentToken();
    Step step = depth < steps.size() ? steps.get(depth) : null;
    if (token == JsonToken.START_ARRAY && (step != null || lastArray == LastArray.ELEMENTS)) {
      int wanted = step instanceof Index index ? index.index() : Index.EACH.index();
      int next = step instanceof Index ? depth + 1 : depth;
      for (int i = 0; parser.nextToken() != JsonToken.END_ARRAY; i++) {
        if (wanted != Index.EACH.index() && wanted != i) {
          parser.skipChildren();
        } else if (anyMatch(parser, next, lastArray, test)) {
          return true;
        }
      }
    } else if (step == null) {
      return test.test(value(parser));
    } else if (token == JsonToken.START_OBJECT && step instanceof Name wanted) {
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        parser.nextToken();
        if (!name.equals(wanted.name())) {
          parser.skipChildren();
        } else if (anyMatch(parser, depth + 1, lastArray, test)) {
          return true;
        } else if (parser.getParsingContext().getParent().inRoot()) {
          return false;
        }
      }
    } else {
      parser.skipChildren();
    }
    return false;
  }

  private static FieldValue value(JsonParser parser) throws IOException {
    JsonToken token = parser.currentToken();
    return new FieldValue(
        token.isStructStart() ? JsonText.compact(parser) : parser.getText(),
        token != JsonToken.VALUE_STRING && !JsonTokens.isNotFinite(parser));
  }
}
