package io.gofka.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import io.gofka.schema.language.JsonKind;
import io.gofka.schema.language.JsonText;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A JSON Schema of draft 4 to 2020-12. Records are validated when they are written, and not when
 * they are shown: serializers don't validate by default, and such records must stay readable.
 */
public final class JsonSchema implements ParsedSchema {
  private static final int STEPS_PER_KEYWORD = 20;
  private static final int MAX_ERRORS = 1_000;
  private static final int MAX_MESSAGE_LENGTH = 300;

  private final JsonNode tree;
  private final List<SchemaSource.Named> referenced;
  private final Documents documents;
  private final long bytes;

  /**
   * @throws IllegalArgumentException when it is not valid
   */
  public JsonSchema(SchemaSource source) {
    tree = JsonText.schema(source.text().getBytes(UTF_8));
    referenced = source.referenced();
    bytes =
        source.text().length()
            + referenced.stream().mapToLong(other -> other.text().length()).sum();
    documents =
        Effort.bounded(
            bytes,
            () -> new Documents(tree, referenced),
            () -> {
              throw new IllegalArgumentException("It is too complex with all that it refers to.");
            });
  }

  @Override
  public String canonical() {
    return tree.toString();
  }

  @Override
  public String normalized() {
    return JsonText.sorted(tree);
  }

  @Override
  public Optional<String> name() {
    return Optional.ofNullable(tree.path("title").textValue());
  }

  @Override
  public List<String> whyItCantRead(ParsedSchema writer, Sides sides) {
    JsonSchema other = (JsonSchema) writer;
    if (tree.equals(other.tree) && referenced.equals(other.referenced)) {
      return List.of();
    }
    return Effort.bounded(
        bytes + other.bytes,
        () -> JsonCompatibility.reasons(Rules.of(documents), Rules.of(other.documents), sides),
        () ->
            List.of(
                sides.reader()
                    + " can't be compared with "
                    + sides.writer()
                    + ": they are too complex."));
  }

  @Override
  public boolean allowsNumbers() {
    return Effort.bounded(bytes, () -> Rules.of(documents).allowsNumbers(), () -> true);
  }

  @Override
  public byte[] toJson(byte[] record, int payloadOffset) {
    return JsonText.compact(record, payloadOffset);
  }

  @Override
  public Set<JsonKind> kindsAt(List<String> path, Optional<String> message) {
    return Effort.bounded(bytes, () -> PropertyKinds.at(Rules.of(documents), path), Set::of);
  }

  @Override
  public byte[] fromJson(byte[] json, Optional<String> message) {
    if (message.isPresent()) {
      throw new IllegalArgumentException(
          "Only a Protobuf schema has messages to choose from, and this one is a JSON Schema.");
    }
    validate(JsonText.record(json), json.length);
    return JsonText.compact(json, 0);
  }

  @Override
  public void check(byte[] record, int payloadOffset) {
    validate(PlainJson.read(record, payloadOffset), record.length);
  }

  private void validate(JsonNode value, int textBytes) {
    Optional<String> misfit =
        Effort.bounded(
            bytes + textBytes,
            () -> misfit(documents.root, value),
            () ->
                Optional.of(
                    "Validating the record takes too long. Look for a pattern that backtracks, or a cycle of $ref, in its schema."));
    if (misfit.isPresent()) {
      throw new IllegalArgumentException(misfit.get());
    }
  }

  /**
   * Of the errors of several alternatives, the deepest is most likely of the one that was meant.
   */
  static Optional<String> misfit(Schema schema, JsonNode value) {
    Effort effort = Effort.current();
    ExecutionContext context =
        new ExecutionContext(schema.createExecutionContext().getExecutionConfig()) {
          @Override
          public void evaluationPathAddLast(String keyword) {
            effort.spend(STEPS_PER_KEYWORD);
            if (getErrors().size() > MAX_ERRORS) {
              // They may be the errors of an alternative, and another alternative may fit.
              getErrors().subList(MAX_ERRORS / 2, getErrors().size()).clear();
            }
            super.evaluationPathAddLast(keyword);
          }
        };
    try {
      schema.validate(context, value);
    } catch (SchemaException e) {
      return Optional.of("The schema can't be applied: " + e.getMessage());
    }
    return context.getErrors().stream()
        .max(
            Comparator.comparingInt(
                error ->
                    2 * error.getInstanceLocation().getNameCount()
                        + (List.of("type", "oneOf", "anyOf").contains(error.getKeyword()) ? 0 : 1)))
        .map(
            error -> {
              String path = error.getInstanceLocation().toString().replaceFirst("^\\$\\.?", "");
              String why = error.getMessage();
              return JsonText.place(path)
                  + " doesn't fit: "
                  + (why.length() > MAX_MESSAGE_LENGTH
                      ? why.substring(0, MAX_MESSAGE_LENGTH) + "…"
                      : why + ".");
            });
  }
}
