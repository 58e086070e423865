package io.gofka.system.kubernetes;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One pod of a StatefulSet, with the values that Kubernetes gives it. */
record Pod(StatefulSet set, int ordinal, List<ConfigMap> configMaps) implements Variables {
  static final String NAMESPACE = "orders";

  /** Address of the machine that it runs on. */
  static final String HOST_IP = "192.0.2.17";

  String name() {
    return set.getMetadata().getName() + "-" + ordinal;
  }

  @Override
  public Map<String, String> labels() {
    Map<String, String> labels =
        new HashMap<>(set.getSpec().getTemplate().getMetadata().getLabels());
    labels.put("statefulset.kubernetes.io/pod-name", name());
    labels.put("apps.kubernetes.io/pod-index", "" + ordinal);
    return labels;
  }

  /** Its only container. */
  Container container() {
    List<Container> containers = set.getSpec().getTemplate().getSpec().getContainers();
    if (containers.size() != 1) {
      throw new AssertionError(name() + " has " + containers.size() + " containers");
    }
    return containers.get(0);
  }

  /** The variables of the container. */
  Map<String, String> environment() {
    return of(container());
  }

  /** Users create Secrets themselves; the value here tells which Secret is used. */
  @Override
  public Optional<String> secret(SecretKeySelector key) {
    return Optional.of("value-of-" + key.getName() + "-" + key.getKey());
  }

  @Override
  public Map<String, String> configMap(String name) {
    return configMaps.stream()
        .filter(map -> map.getMetadata().getName().equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError("there is no ConfigMap " + name))
        .getData();
  }

  @Override
  public String field(String path) {
    return switch (path) {
      case "metadata.name" -> name();
      case "metadata.namespace" -> NAMESPACE;
      case "status.hostIP" -> HOST_IP;
      default -> throw new AssertionError("no value is known for " + path);
    };
  }
}
