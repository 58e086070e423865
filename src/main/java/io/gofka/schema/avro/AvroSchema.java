package io.gofka.schema.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.gofka.schema.language.BareReader;
import io.gofka.schema.language.JsonKind;
import io.gofka.schema.language.JsonText;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;

/** An Avro schema. It may have {@link Flaws}, as many schemas in registries do. */
public final class AvroSchema implements ParsedSchema {

  private final List<SchemaSource.Named> referenced;
  private final Schema schema;
  private final String canonical;

  /**
   * @throws IllegalArgumentException when it is not valid
   */
  public AvroSchema(SchemaSource source) {
    this(source.text(), source.referenced());
  }

  @SuppressWarnings("deprecation") // Nothing else writes referenced types by their names.
  private AvroSchema(String text, List<SchemaSource.Named> referenced) {
    Schema.Parser parser =
        new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false);

    for (SchemaSource.Named other : referenced) {
      parse(parser, other.text(), "In the reference " + other.name() + ": ");
    }
    List<Schema> known = new ArrayList<>(parser.getTypes().values());
    this.referenced = referenced;
    this.schema = parse(parser, text, "");
    this.canonical = schema.toString(known, false);
  }

  private static Schema parse(Schema.Parser parser, String text, String place) {
    try {
      return parser.parse(text);
    } catch (RuntimeException e) { // Avro throws many kinds, NullPointerException among them.
      Optional<String> plain = NamesInBraces.unwrap(text);
      if (plain.isPresent()) {
        return parse(parser, plain.get(), place);
      }
      throw new IllegalArgumentException(place + ParseFailure.explain(text, e), e);
    }
  }

  /** With the referenced types in it. */
  public Schema avro() {
    return schema;
  }

  @Override
  public String canonical() {
    return canonical;
  }

  @Override
  public String resolved() {
    return schema.toString();
  }

  @Override
  public List<String> flaws() {
    return new Flaws(schema).sentences();
  }

  @Override
  public String normalized() {
    JsonNode tree = JsonText.schema(canonical.getBytes(UTF_8));
    sortAliases(tree);
    return new AvroSchema(JsonText.sorted(tree), referenced).canonical;
  }

  private static void sortAliases(JsonNode node) {
    if (node.isArray()) {
      node.forEach(AvroSchema::sortAliases);
    } else if (node.isObject()) {
      if (node.has("name") && node.get("aliases") instanceof ArrayNode aliases) {
        TreeSet<String> names = new TreeSet<>();
        aliases.forEach(alias -> names.add(alias.asText()));
        aliases.removeAll();
        names.forEach(aliases::add);
      }
      List.of("type", "fields", "items", "values").forEach(key -> sortAliases(node.path(key)));
    }
  }

  @Override
  public Optional<String> name() {
    return Unions.isNamed(schema) ? Optional.of(schema.getFullName()) : Optional.empty();
  }

  @Override
  public List<String> whyItCantRead(ParsedSchema writer, Sides sides) {
    AvroSchema other = (AvroSchema) writer;
    return canonical.equals(other.canonical) && referenced.equals(other.referenced)
        ? List.of()
        : new Flaws(schema).whyItCantRead(other.schema, sides);
  }

  @Override
  public byte[] toJson(byte[] bytes, int payloadOffset) {
    return AvroToJson.convert(schema, bytes, payloadOffset);
  }

  @Override
  public boolean allowsNumbers() {
    return Unions.hasNumber(schema);
  }

  @Override
  public Set<JsonKind> kindsAt(List<String> path, Optional<String> message) {
    return AvroKinds.at(schema, path);
  }

  @Override
  public byte[] fromJson(byte[] json, Optional<String> message) {
    if (message.isPresent()) {
      throw new IllegalArgumentException(
          "Only a Protobuf schema has messages to choose from, and this one is Avro.");
    }
    return JsonToAvro.convert(schema, JsonText.record(json));
  }

  @Override
  public void check(byte[] bytes, int payloadOffset) {
    AvroChecker.check(schema, bytes, payloadOffset);
  }

  @Override
  public BareReader bareReader(Optional<String> message) {
    return BareAvro.reader(schema, message);
  }
}
