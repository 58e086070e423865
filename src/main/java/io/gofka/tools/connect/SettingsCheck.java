package io.gofka.tools.connect;

import static io.gofka.tools.connect.WorkerJson.text;
import static io.gofka.tools.connect.WorkerJson.texts;

import io.gofka.common.SimilarName;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a plugin says about settings. It has none of their values, because a worker answers with the
 * values behind references.
 *
 * @param fields all settings that the plugin knows, in its order
 */
public record SettingsCheck(List<Field> fields) {
  private static final int MAX_CHOICES = 50;

  /** The plugin's own message would quote that value. */
  private static final String BEHIND_REFERENCE =
      "The plugin refuses the value behind the reference.";

  /**
   * @param isImportant whether the setting is required, or the plugin rates its importance as high
   * @param choices the values that the plugin recommends
   */
  public record Field(
      String name,
      boolean isSecret,
      boolean isImportant,
      Optional<String> byDefault,
      String documentation,
      List<String> choices,
      List<String> errors) {
    private Field withErrors(List<String> more) {
      List<String> all = Stream.concat(errors.stream(), more.stream()).distinct().toList();
      return new Field(name, isSecret, isImportant, byDefault, documentation, choices, all);
    }
  }

  static SettingsCheck of(Object answer, ConnectorSecrets secrets) {
    Map<String, Field> fields = new LinkedHashMap<>();
    for (JsonObject config : WorkerJson.objects(WorkerJson.object(answer).getValue("configs"))) {
      Field field = field(config, secrets);
      fields.merge(field.name(), field, (first, again) -> first.withErrors(again.errors()));
    }
    fields.remove("");
    return new SettingsCheck(List.copyOf(fields.values()));
  }

  private static Field field(JsonObject config, ConnectorSecrets secrets) {
    JsonObject definition = WorkerJson.object(config, "definition");
    JsonObject value = WorkerJson.object(config, "value");
    String name = text(definition.isEmpty() ? value : definition, "name");
    return new Field(
        name,
        isPassword(definition) || ConnectorSecrets.isSecretName(name),
        text(definition, "required").equals("true")
            || text(definition, "importance").equals("HIGH"),
        Optional.of(text(definition, "default_value")).filter(text -> !text.isEmpty()),
        Failure.oneLine(text(definition, "documentation")),
        texts(value.getValue("recommended_values")).stream().limit(MAX_CHOICES).toList(),
        texts(value.getValue("errors")).stream()
            .map(
                error ->
                    secrets.hasReference(name)
                        ? BEHIND_REFERENCE
                        : Failure.oneLine(secrets.hideIn(error)))
            .toList());
  }

  static boolean isPassword(JsonObject definition) {
    return text(definition, "type").equals("PASSWORD");
  }

  SettingsCheck withError(String name, String error) {
    return new SettingsCheck(
        fields.stream()
            .map(field -> field.name().equals(name) ? field.withErrors(List.of(error)) : field)
            .toList());
  }

  /**
   * A sentence for each name that looks misspelt. Plugins also take settings that they don't
   * define.
   */
  public List<String> misspelt(Collection<String> names) {
    List<String> defined = fields.stream().map(Field::name).toList();
    return names.stream()
        .filter(name -> !defined.contains(name))
        .sorted()
        .flatMap(
            name ->
                SimilarName.among(defined, name)
                    .map(
                        near ->
                            "The plugin defines no setting %s; did you mean %s?"
                                .formatted(name, near))
                    .stream())
        .toList();
  }

  /** Each as {@code name: message}. */
  public List<String> errors() {
    return fields.stream()
        .flatMap(field -> field.errors().stream().map(error -> field.name() + ": " + error))
        .toList();
  }
}
