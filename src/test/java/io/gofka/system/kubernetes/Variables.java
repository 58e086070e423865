package io.gofka.system.kubernetes;

import io.fabric8.kubernetes.api.model.ConfigMapKeySelector;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives a container its variables, by Kubernetes' rules. */
interface Variables {
  Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([A-Z_]+)\\)");
  Pattern LABEL = Pattern.compile("metadata\\.labels\\['(.+)']");

  Map<String, String> labels();

  /** A field of the pod other than a label, such as {@code metadata.name}. */
  String field(String path);

  Map<String, String> configMap(String name);

  /** Empty if an optional key is missing. */
  Optional<String> secret(SecretKeySelector key);

  /** A value can refer to the variables before it, and to those of whole ConfigMaps. */
  default Map<String, String> of(Container container) {
    Map<String, String> all = new HashMap<>();
    container.getEnvFrom().forEach(from -> all.putAll(configMap(from.getConfigMapRef().getName())));
    for (EnvVar variable : container.getEnv()) {
      var source = variable.getValueFrom();
      if (source == null) {
        all.put(variable.getName(), expanded(variable.getValue(), all));
      } else if (source.getSecretKeyRef() != null) {
        secret(source.getSecretKeyRef()).ifPresent(value -> all.put(variable.getName(), value));
      } else if (source.getConfigMapKeyRef() != null) {
        var key = source.getConfigMapKeyRef();
        try {
          all.put(variable.getName(), valueOf(key));
        } catch (PodFiles.Missing missing) {
          if (!Boolean.TRUE.equals(key.getOptional())) {
            throw missing;
          }
        }
      } else {
        String path = source.getFieldRef().getFieldPath();
        Matcher label = LABEL.matcher(path);
        all.put(
            variable.getName(),
            label.matches() ? labels().getOrDefault(label.group(1), "") : field(path));
      }
    }
    return all;
  }

  private String valueOf(ConfigMapKeySelector key) {
    String value = configMap(key.getName()).get(key.getKey());
    if (value == null) {
      throw new PodFiles.Missing(key.getKey() + " of the ConfigMap " + key.getName());
    }
    return value;
  }

  /** Kubernetes would keep an unknown reference as text, which no manifest here wants. */
  static String expanded(String text, Map<String, String> variables) {
    return REFERENCE
        .matcher(text)
        .replaceAll(
            reference -> {
              String value = reference.group(1) == null ? "$" : variables.get(reference.group(1));
              if (value == null) {
                throw new AssertionError(text + " uses a variable that isn't before it");
              }
              return Matcher.quoteReplacement(value);
            });
  }
}
