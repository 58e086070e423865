package io.gofka.tools.schema;

import io.gofka.schema.Compatibility;
import io.gofka.schema.Reference;
import io.gofka.schema.Registry;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.Version;
import io.gofka.schema.language.SchemaLimits;
import io.vertx.core.Future;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A schema as a user gives it.
 *
 * @param file the name of its file, or an empty text
 * @param references each NAME=SUBJECT:VERSION; by default the subject NAME and its latest version
 */
public record Draft(String file, String text, Optional<SchemaType> type, List<String> references) {
  private static final Pattern REFERENCE = Pattern.compile("([^=]+?)(?:=(.+?))?(?::(\\d{1,9}))?");
  private static final Pattern JSON_START =
      Pattern.compile("(?s)(?:\\s++|//[^\\n]*+|/\\*.*?\\*/)*+(?:(\\{|true|false)|[\\[\"])");

  /** The first word that only JSON Schema has, or only Avro. */
  private static final Pattern KEYWORD =
      Pattern.compile(
          "\"\\$schema\"|\"type\"\\s*:\\s*\"(?:object|integer|number"
              + "|(record|enum|fixed|map|int|long|float|double|bytes))\"");

  /** What a check has found, with a sentence for users. */
  public record Verdict(boolean compatible, String sentence, List<String> reasons) {}

  /** The version that has the schema, with a sentence for users. */
  public record Registered(String subject, int version, int id, boolean created, String sentence) {}

  /**
   * @param version empty for those that a registration would compare it with
   */
  public Future<Verdict> check(Registry registry, String subject, OptionalInt version) {
    return schema(registry)
        .compose(schema -> registry.incompatibilities(subject, version, schema, false))
        .compose(
            reasons ->
                Subjects.orEmpty(registry.versions(subject, false))
                    .compose(
                        versions ->
                            Subjects.level(registry, Optional.of(subject))
                                .map(
                                    level ->
                                        verdict(subject, versions.isEmpty(), level, reasons))));
  }

  private static Verdict verdict(
      String subject, boolean first, Compatibility level, List<String> reasons) {
    String not = reasons.isEmpty() ? "" : "not ";
    String sentence =
        first
            ? "The schema is valid, and " + subject + " has no version to compare it with."
            : "The schema is "
                + not
                + "compatible with "
                + subject
                + " at the level "
                + level
                + ".";
    return new Verdict(reasons.isEmpty(), sentence, reasons);
  }

  public Future<Registered> register(
      Registry registry, String subject, OptionalInt id, OptionalInt version) {
    Future<Schema> schema = schema(registry);
    Future<Optional<Version>> known =
        schema.compose(given -> Subjects.orEmpty(registry.lookup(subject, given, false, false)));
    return known
        .compose(looked -> registry.register(subject, schema.result(), false, id, version))
        .map(
            it -> {
              boolean created =
                  known.result().filter(old -> old.version() == it.version()).isEmpty();
              String sentence =
                  "The %s schema %s version %s of %s, with the id %s."
                      .formatted(
                          language(),
                          created ? "is registered as" : "is already",
                          it.version(),
                          subject,
                          it.id());
              return new Registered(subject, it.version(), it.id(), created, sentence);
            });
  }

  /** The type that is given, or else that of the file's extension or of the text. */
  public SchemaType language() {
    String name = file.toLowerCase(Locale.ROOT);
    if (type.isPresent() || name.endsWith(".avsc") || name.endsWith(".proto")) {
      return type.orElse(name.endsWith(".avsc") ? SchemaType.AVRO : SchemaType.PROTOBUF);
    }
    Matcher start = JSON_START.matcher(text);
    if (!start.lookingAt()) {
      return SchemaType.PROTOBUF;
    }
    Matcher word = KEYWORD.matcher(text);
    boolean avro = start.group(1) == null || (word.find() && word.group(1) != null);
    return avro ? SchemaType.AVRO : SchemaType.JSON;
  }

  private Future<Schema> schema(Registry registry) {
    if (references.size() > SchemaLimits.MAX_REFERENCES) {
      throw new IllegalArgumentException(
          "A schema may have up to " + SchemaLimits.MAX_REFERENCES + " references.");
    }
    return Future.all(references.stream().map(each -> reference(registry, each)).toList())
        .map(all -> Schema.of(language(), text, all.list()));
  }

  private static Future<Reference> reference(Registry registry, String text) {
    Matcher parts = REFERENCE.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "A reference is NAME=SUBJECT:VERSION, not '" + text + "'.");
    }
    String subject = parts.group(parts.group(2) == null ? 1 : 2);
    int version = parts.group(3) == null ? Version.LATEST : Integer.parseInt(parts.group(3));
    return registry
        .version(subject, version, false)
        .map(found -> new Reference(parts.group(1), subject, found.version()));
  }
}
