package io.gofka.system.kubernetes;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One pod of a StatefulSet, with the values that Kubernetes gives it. */
public record Pod(StatefulSet set, int ordinal, List<ConfigMap> configMaps) {
  public static final String NAMESPACE = "orders";

  /** Address of the machine that it runs on. */
  static final String HOST_IP = "192.0.2.17";

  private static final Pattern REFERENCE = Pattern.compile("\\$\\(([A-Z_]+)\\)");

  public String name() {
    return set.getMetadata().getName() + "-" + ordinal;
  }

  Map<String, String> labels() {
    Map<String, String> labels =
        new HashMap<>(set.getSpec().getTemplate().getMetadata().getLabels());
    labels.put("statefulset.kubernetes.io/pod-name", name());
    labels.put("apps.kubernetes.io/pod-index", "" + ordinal);
    return labels;
  }

  /** Its only container. */
  public Container container() {
    List<Container> containers = set.getSpec().getTemplate().getSpec().getContainers();
    if (containers.size() != 1) {
      throw new AssertionError(name() + " has " + containers.size() + " containers");
    }
    return containers.get(0);
  }

  /**
   * The variables of the container. A value can refer to those before it, and to those of whole
   * ConfigMaps.
   */
  public Map<String, String> environment() {
    Map<String, String> environment = new HashMap<>();
    container()
        .getEnvFrom()
        .forEach(from -> environment.putAll(configMap(from.getConfigMapRef().getName())));
    for (EnvVar variable : container().getEnv()) {
      environment.put(
          variable.getName(),
          variable.getValueFrom() == null
              ? resolved(variable, environment)
              : value(variable.getValueFrom()));
    }
    return environment;
  }

  /** Users create Secrets themselves; the value here tells which one is used. */
  private String value(EnvVarSource source) {
    SecretKeySelector secret = source.getSecretKeyRef();
    return secret == null
        ? field(source.getFieldRef().getFieldPath())
        : "value-of-" + secret.getName() + "-" + secret.getKey();
  }

  private Map<String, String> configMap(String name) {
    return configMaps.stream()
        .filter(map -> map.getMetadata().getName().equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError("there is no ConfigMap " + name))
        .getData();
  }

  private static String resolved(EnvVar variable, Map<String, String> before) {
    return REFERENCE
        .matcher(variable.getValue())
        .replaceAll(
            reference -> {
              String value = before.get(reference.group(1));
              if (value == null) {
                throw new AssertionError(
                    variable.getName() + " uses " + reference.group() + ", which isn't before it");
              }
              return Matcher.quoteReplacement(value);
            });
  }

  private String field(String path) {
    return switch (path) {
      case "metadata.name" -> name();
      case "metadata.namespace" -> NAMESPACE;
      case "status.hostIP" -> HOST_IP;
      default -> {
        Matcher label = Pattern.compile("metadata\\.labels\\['(.+)']").matcher(path);
        if (!label.matches()) {
          throw new AssertionError("no value is known for " + path);
        }
        yield labels().getOrDefault(label.group(1), "");
      }
    };
  }
}
