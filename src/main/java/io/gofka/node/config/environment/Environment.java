package io.gofka.node.config.environment;

import io.gofka.node.config.GivenSettings;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.Origin;
import io.gofka.node.config.Setting;
import io.gofka.node.config.file.FileSettings;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The variables of a node, and the small files that they name. Empty variables and those of
 * Kubernetes count as not set.
 */
final class Environment {
  private static final String FROM_FILE = "_FILE";

  /** Variables that Kubernetes sets for services named kafka, server or broker. */
  private static final Pattern KUBERNETES_NAME =
      Pattern.compile(".*_SERVICE_(HOST|PORT)(_.*)?|.*_PORT_\\d+_(TCP|UDP)(_.*)?");

  private static final Pattern KUBERNETES_VALUE = Pattern.compile("(tcp|udp|sctp)://.*");

  private final SortedMap<String, Variable> variables = new TreeMap<>();
  private final GivenSettings given;

  Environment(Map<String, String> values, GivenSettings given) {
    this.given = given;
    values.forEach(
        (name, value) -> {
          if (!value.isBlank() && !isOfKubernetes(name, value)) {
            variables.put(name, new Variable(name, value.trim()));
          }
        });
  }

  private static boolean isOfKubernetes(String name, String value) {
    return KUBERNETES_NAME.matcher(name).matches() || KUBERNETES_VALUE.matcher(value).matches();
  }

  List<String> names() {
    return List.copyOf(variables.keySet());
  }

  Optional<Variable> get(String name) {
    return Optional.ofNullable(variables.get(name));
  }

  /** Lets a variable, if it is set, take the place of another one. */
  void rename(String alias, String name) {
    Optional.ofNullable(variables.remove(alias)).ifPresent(value -> variables.put(name, value));
  }

  /** Replaces each known variable NAME by the content of the file that NAME_FILE names. */
  void readFiles(Predicate<String> known) {
    for (String name : names()) {
      if (!name.endsWith(FROM_FILE) || known.test(name)) {
        continue;
      }
      String target = name.substring(0, name.length() - FROM_FILE.length());
      if (known.test(target)) {
        Variable path = variables.remove(name);
        text(path.where(), path.value())
            .ifPresent(text -> variables.put(target, new Variable(name, text)));
      }
    }
  }

  /** A path at which one of Kafka's images looks for a file. */
  String place(String path) {
    String root = given.find(NodeKeys.CONTAINER_ROOT.name()).map(Setting::value).orElse("");
    return root.replaceFirst("/+$", "") + path;
  }

  static boolean exists(String path) {
    try {
      return !Files.notExists(Path.of(path));
    } catch (InvalidPathException noPath) {
      return false;
    }
  }

  /**
   * The text of a file without its last line breaks; empty after a mistake was reported.
   *
   * @param where the place that names the file
   */
  Optional<String> text(Origin where, String path) {
    try {
      return Optional.of(FileSettings.text(Path.of(path)).replaceFirst("[\r\n]++\\z", ""));
    } catch (IllegalArgumentException unreadable) {
      given.refuse(where, path + ": " + unreadable.getMessage());
      return Optional.empty();
    }
  }
}
