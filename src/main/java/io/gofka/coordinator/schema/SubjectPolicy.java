package io.gofka.coordinator.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.gofka.schema.Compatibility;
import io.gofka.schema.Config;
import io.gofka.schema.Schema;
import java.util.List;
import java.util.Optional;

/**
 * What a config means for the new versions of a subject.
 *
 * @param group a property of the metadata; only versions with the same value must be compatible
 */
record SubjectPolicy(
    Compatibility level,
    boolean normalize,
    boolean refusesFlaws,
    Optional<String> group,
    Layers metadata,
    Layers ruleSet) {
  /** What is merged below and above the metadata or the rule set of a schema. */
  record Layers(Optional<String> defaults, Optional<String> overrides) {
    Optional<String> around(Optional<String> own) {
      return Contracts.merged(List.of(defaults, own, overrides));
    }

    boolean isSet() {
      return defaults.isPresent() || overrides.isPresent();
    }
  }

  static SubjectPolicy of(Config config) {
    JsonNode fields = SchemaRecordFormat.object(config.others().orElse("{}"));
    return new SubjectPolicy(
        config.compatibility().orElseThrow(),
        config.normalize().orElse(false),
        fields.path("validateNewSchemas").asBoolean(true),
        text(fields.path("compatibilityGroup")),
        new Layers(json(fields.path("defaultMetadata")), json(fields.path("overrideMetadata"))),
        new Layers(json(fields.path("defaultRuleSet")), json(fields.path("overrideRuleSet"))));
  }

  private static Optional<String> text(JsonNode value) {
    return Optional.ofNullable(value.textValue()).filter(text -> !text.isEmpty());
  }

  private static Optional<String> json(JsonNode value) {
    return value.isObject() && !value.isEmpty() ? Optional.of(value.toString()) : Optional.empty();
  }

  boolean changesContracts() {
    return metadata.isSet() || ruleSet.isSet();
  }

  /** A schema without metadata or rule set inherits them from the latest version. */
  Schema completed(Schema given, Optional<Schema> latest) {
    return given.withContract(
        metadata.around(given.metadata().or(() -> latest.flatMap(Schema::metadata))),
        ruleSet.around(given.ruleSet().or(() -> latest.flatMap(Schema::ruleSet))));
  }

  Optional<String> groupOf(Schema schema) {
    return group.flatMap(name -> Contracts.property(schema, name));
  }
}
