package io.gofka.client.inspect;

import io.gofka.schema.SubjectVersion;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * What a key or value in a registry's wire format says.
 *
 * @param name empty when no subject has the id, or none that the reader may see
 * @param json in one line; empty when the schema is unknown, or the data doesn't fit it
 * @param message which one of a Protobuf schema it is
 * @param misfit why the data doesn't fit
 */
public record SchemaText(
    int id,
    Optional<SubjectVersion> name,
    Optional<String> json,
    Optional<String> message,
    Optional<String> misfit) {
  static String label(SubjectVersion name) {
    return name.subject() + ", version " + name.version();
  }

  /** Such as "orders-value, version 2" or "schema 7, unknown". */
  public String label() {
    if (json.isEmpty()) {
      return "schema " + id + (misfit.isPresent() ? ", doesn't fit" : ", unknown");
    }
    return name.map(SchemaText::label).orElse("schema " + id);
  }

  /** {@code {id, subject, version, message, problem}}, without what it lacks. */
  public JsonObject about() {
    JsonObject about = new JsonObject().put("id", id);
    name.ifPresent(known -> about.put("subject", known.subject()).put("version", known.version()));
    message.ifPresent(type -> about.put("message", type));
    return json.isPresent() ? about : about.put("problem", misfit.orElse("unknown"));
  }
}
