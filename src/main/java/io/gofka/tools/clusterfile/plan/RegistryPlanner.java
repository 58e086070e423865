package io.gofka.tools.clusterfile.plan;

import static io.gofka.tools.clusterfile.RegistrySettings.MODE;
import static io.gofka.tools.clusterfile.plan.Change.Action.ALTER;

import io.gofka.schema.Mode;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.RegistrySettings;
import io.gofka.tools.clusterfile.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Plans the config and the mode of one subject, or of the whole registry. */
final class RegistryPlanner {
  private final Steps steps;
  private final Optional<String> subject;
  private final Settings wanted;

  /** The settings after the changes that are planned before the first schema. */
  private final SortedMap<String, String> current;

  /**
   * @param subject empty for the whole registry, which keeps the settings that the file doesn't
   *     name
   */
  RegistryPlanner(
      Steps steps, Optional<String> subject, Settings wanted, Map<String, String> actual) {
    this.steps = steps;
    this.subject = subject;
    this.wanted = wanted;
    this.current = new TreeMap<>(actual);
  }

  static boolean isReadOnly(Mode mode) {
    return mode == Mode.READONLY || mode == Mode.READONLY_OVERRIDE;
  }

  /** An interrupted import leaves its subject in the mode IMPORT. */
  void endImport() {
    if (hasMode(current, Mode.IMPORT) && !hasMode(wanted.values(), Mode.IMPORT)) {
      steps.add(setMode(Optional.empty()));
      current.remove(MODE);
    }
  }

  private static boolean hasMode(Map<String, String> settings, Mode mode) {
    return RegistrySettings.mode(settings).equals(Optional.of(mode));
  }

  /** Returns the settings that are in force while schemas are registered. */
  Map<String, String> plan() {
    mode();
    config();
    return current;
  }

  /** A mode that forbids changes is set after them. */
  private void mode() {
    Optional<Mode> mode = RegistrySettings.mode(wanted.values());
    if (mode.equals(RegistrySettings.mode(current)) || (mode.isEmpty() && subject.isEmpty())) {
      return;
    }
    Change change = setMode(mode);
    if (mode.isEmpty() && !steps.deletes()) {
      steps.delete(change);
    } else if (mode.filter(RegistryPlanner::isReadOnly).isPresent()) {
      steps.addLast(change);
    } else {
      steps.add(change);
      current.compute(MODE, (name, before) -> mode.map(Mode::name).orElse(null));
    }
  }

  private Change setMode(Optional<Mode> mode) {
    String before = current.containsKey(MODE) ? current.get(MODE) + " -> " : "";
    return change(
        new Operation.SetMode(subject, mode),
        List.of(MODE + ": " + before + mode.map(Mode::name).orElse("not set")));
  }

  private void config() {
    SortedMap<String, String> declared = new TreeMap<>(wanted.values());
    SortedMap<String, String> actual = new TreeMap<>(current);
    declared.remove(MODE);
    actual.remove(MODE);
    if (subject.isEmpty()) {
      actual.keySet().retainAll(declared.keySet());
    }
    SettingsDifference difference = SettingsDifference.between(declared, actual);
    if (steps.deletes() && !difference.removed().isEmpty()) {
      // Before the schemas, which are checked by the level that follows.
      steps.add(
          change(
              new Operation.SetConfig(subject, declared, true),
              difference.details(actual, actual)));
      current.keySet().removeAll(difference.removed());
    } else {
      difference.addTo(
          steps,
          part ->
              change(
                  new Operation.SetConfig(subject, declared, !part.removed().isEmpty()),
                  part.details(actual, actual)));
    }
    current.putAll(declared);
  }

  private Change change(Operation operation, List<String> details) {
    return new Change(ALTER, Kind.SCHEMAS, subject.orElse(""), wanted.line(), operation, details);
  }
}
