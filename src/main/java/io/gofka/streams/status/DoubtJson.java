package io.gofka.streams.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.streams.task.Doubt;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.UUID;

/** A record {@code doubt/ID}. */
final class DoubtJson {
  /** The answers come last, so a doubt may be longer than other texts. */
  private static final int MAX_TEXT_CHARS = 2_000;

  private static final int MAX_NAMES = 1_000;

  private DoubtJson() {}

  /** The names together may be too long for a key. */
  static String idOf(Doubt.Subject subject) {
    String text = subject.kind() + " " + String.join(" ", subject.names());
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
  }

  static JsonObject of(Doubt doubt) {
    return new JsonObject()
        .put("kind", doubt.subject().kind().name())
        .put("names", new JsonArray(doubt.subject().names()))
        .put("text", Fields.shortened(doubt.text(), MAX_TEXT_CHARS));
  }

  static Doubt read(Fields doubt) {
    return new Doubt(
        new Doubt.Subject(Doubt.Kind.valueOf(doubt.text("kind")), doubt.texts("names", MAX_NAMES)),
        doubt.text("text", MAX_TEXT_CHARS));
  }
}
