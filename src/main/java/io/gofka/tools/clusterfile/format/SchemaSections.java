package io.gofka.tools.clusterfile.format;

import static io.gofka.tools.clusterfile.format.ClusterFileReader.SETTINGS;

import io.gofka.schema.Reference;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.tools.clusterfile.ClusterFile.Numbers;
import io.gofka.tools.clusterfile.ClusterFile.SchemaVersion;
import io.gofka.tools.clusterfile.ClusterFile.Subject;
import io.gofka.tools.clusterfile.RegistrySettings;
import io.gofka.tools.clusterfile.Settings;
import io.gofka.tools.clusterfile.format.YamlValue.Fields;
import io.gofka.tools.schema.Draft;
import io.gofka.tools.schema.Subjects;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the sections {@code schemas} and {@code registry}. */
final class SchemaSections {
  static final List<String> SUBJECT_KEYS = List.of(SETTINGS, "versions");
  static final List<String> VERSION_KEYS =
      List.of("file", "schema", "type", "references", "version", "id", "metadata", "ruleSet");
  static final List<String> REFERENCE_KEYS = List.of("name", "subject", "version");

  private SchemaSections() {}

  static Settings registry(YamlValue section) {
    return settings(section, section.fields(List.of(SETTINGS)));
  }

  private static Settings settings(YamlValue owner, Fields fields) {
    Map<String, YamlValue> entries =
        fields
            .get(SETTINGS)
            .map(it -> it.fields(RegistrySettings.NAMES).entries())
            .orElse(Map.of());
    return ClusterFileReader.settings(owner, entries, RegistrySettings::parse);
  }

  /**
   * @param file the cluster file, to which the paths of schemas are relative
   */
  static SortedMap<String, Subject> subjects(Map<String, YamlValue> section, Path file) {
    SortedMap<String, Subject> subjects = new TreeMap<>();
    section.forEach(
        (name, value) -> {
          ClusterFileReader.requireName(name, value);
          Fields fields = value.fields(SUBJECT_KEYS);
          List<SchemaVersion> versions = new ArrayList<>();
          for (YamlValue entry : fields.items("versions")) {
            version(entry, file)
                .ifPresent(
                    version -> {
                      checkOrder(entry, version, versions);
                      versions.add(version);
                    });
          }
          subjects.put(name, new Subject(settings(value, fields), List.copyOf(versions)));
        });
    return subjects;
  }

  private static void checkOrder(
      YamlValue entry, SchemaVersion version, List<SchemaVersion> before) {
    if (version.numbers().isEmpty()) {
      before.stream()
          .filter(earlier -> earlier.schema().equals(version.schema()))
          .findFirst()
          .ifPresent(same -> entry.refuse("this schema is already in line " + same.line()));
    } else if (!before.isEmpty()) {
      int number = version.numbers().get().version();
      if (before.get(before.size() - 1).numbers().filter(it -> it.version() < number).isEmpty()) {
        entry.refuse("versions with numbers come first, in ascending order");
      }
    }
  }

  private static Optional<SchemaVersion> version(YamlValue entry, Path clusterFile) {
    Fields fields = entry.fields(VERSION_KEYS);
    if (fields.has("file") == fields.has("schema")) {
      entry.refuse("a version needs either file or schema");
    }
    if (fields.has("version") != fields.has("id")) {
      entry.refuse("a version has both id and version, or neither");
    }
    OptionalInt number = fields.number("version", 1, Integer.MAX_VALUE);
    OptionalInt id = fields.number("id", 0, Integer.MAX_VALUE);
    Optional<Numbers> numbers =
        number.isPresent() && id.isPresent()
            ? Optional.of(new Numbers(number.getAsInt(), id.getAsInt()))
            : Optional.empty();
    Optional<SchemaType> type =
        fields
            .get("type")
            .flatMap(it -> it.parsed(text -> Subjects.constant(SchemaType.values(), "type", text)));
    List<Reference> references =
        fields.items("references").stream().flatMap(it -> reference(it).stream()).toList();
    Optional<String> metadata = json(fields, "metadata");
    Optional<String> ruleSet = json(fields, "ruleSet");
    String path = fields.text("file").orElse("");
    return fields
        .get("file")
        .flatMap(it -> it.parsed(name -> content(clusterFile.resolveSibling(name), it)))
        .or(() -> fields.text("schema"))
        .map(
            text ->
                new Schema(
                    new Draft(path, text, type, List.of()).language(),
                    text,
                    references,
                    metadata,
                    ruleSet))
        .map(schema -> new SchemaVersion(entry.line(), schema, numbers));
  }

  private static String content(Path file, YamlValue naming) {
    try {
      String text = YamlText.read(file).replace("\r\n", "\n");
      naming.expansion().addFile(file, text, naming.line());
      return text;
    } catch (IllegalArgumentException unreadable) {
      throw new IllegalArgumentException(file + ": " + unreadable.getMessage(), unreadable);
    }
  }

  private static Optional<String> json(Fields fields, String key) {
    return fields
        .get(key)
        .flatMap(it -> it.parsed(text -> RegistrySettings.object(key, text).encode()));
  }

  /** A reference to the latest version would make the same file mean other schemas over time. */
  private static Optional<Reference> reference(YamlValue entry) {
    Fields fields = entry.fields(REFERENCE_KEYS);
    if (!fields.has("name") || !fields.has("version")) {
      entry.refuse("a reference needs name and version");
    }
    int version = fields.number("version", 1, Integer.MAX_VALUE).orElse(1);
    return fields
        .text("name")
        .map(name -> new Reference(name, fields.text("subject").orElse(name), version));
  }
}
