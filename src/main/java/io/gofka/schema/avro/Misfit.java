package io.gofka.schema.avro;

import com.fasterxml.jackson.databind.node.TextNode;
import io.gofka.schema.language.JsonText;
import java.util.List;

/** A value doesn't fit its schema. The path is put together while this is thrown outwards. */
final class Misfit extends RuntimeException {
  static final int MAX_LISTED = 20;

  private static final long serialVersionUID = 1;

  private String path = "";
  private int parts;

  /**
   * @param reason continues a sentence that begins with the field
   */
  Misfit(String reason) {
    super(reason, null, false, false);
  }

  /**
   * @param part the name of a field, or an index or key in brackets
   */
  Misfit in(String part) {
    path = part + (path.isEmpty() || path.startsWith("[") ? "" : ".") + path;
    parts++;
    return this;
  }

  /** How far into the value it was found. */
  int progress() {
    return parts;
  }

  static String key(String key) {
    return "[" + JsonText.quoted(TextNode.valueOf(key)) + "]";
  }

  static String some(List<String> names) {
    return String.join(", ", names.subList(0, Math.min(names.size(), MAX_LISTED)))
        + (names.size() > MAX_LISTED ? " and others" : "");
  }

  IllegalArgumentException refusal() {
    return new IllegalArgumentException(JsonText.place(path) + " " + getMessage() + ".");
  }
}
