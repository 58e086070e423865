package io.gofka.system.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The volumes and variables of a pod, from the API server. */
record PodFiles(AdminClient api, Path folder, Pod pod, String node) implements Variables {
  private static final String OBJECTS = "/api/v1/namespaces/orders/";

  /** The pod waits for something that doesn't exist yet. */
  static final class Missing extends RuntimeException {
    private static final long serialVersionUID = 1;

    Missing(String what) {
      super(what + " is missing");
    }
  }

  /** Fills the folder of a volume, and returns it. A claim's folder outlives the pod. */
  Path mount(String name) throws IOException {
    Volume volume =
        pod.getSpec().getVolumes().stream()
            .filter(it -> it.getName().equals(name))
            .findAny()
            .orElseThrow();
    if (volume.getPersistentVolumeClaim() != null) {
      Path claim = folder.resolve("claims/" + volume.getPersistentVolumeClaim().getClaimName());
      // A new file system has this folder, which only root may read.
      Files.setPosixFilePermissions(
          Files.createDirectories(claim.resolve("lost+found")),
          PosixFilePermissions.fromString("rwx------"));
      return forGroup(claim);
    }
    Path own =
        Files.createDirectories(folder.resolve("pods/" + pod.getMetadata().getUid() + "/" + name));
    for (Map.Entry<String, String> file : content(volume).entrySet()) {
      Files.writeString(own.resolve(file.getKey()), file.getValue());
    }
    return forGroup(own);
  }

  private Path forGroup(Path volume) throws IOException {
    Files.setAttribute(
        volume, "unix:gid", pod.getSpec().getSecurityContext().getFsGroup().intValue());
    return Files.setPosixFilePermissions(volume, PosixFilePermissions.fromString("rwxrwxr-x"));
  }

  private Map<String, String> content(Volume volume) {
    if (volume.getEmptyDir() != null) {
      return Map.of();
    }
    if (volume.getConfigMap() != null) {
      return select(configMap(volume.getConfigMap().getName()), volume.getConfigMap().getItems());
    }
    if (volume.getSecret() != null) {
      var source = volume.getSecret();
      Map<String, String> data = secretData(source.getSecretName());
      if (data.isEmpty() && !Boolean.TRUE.equals(source.getOptional())) {
        throw new Missing("the Secret " + source.getSecretName());
      }
      return data.isEmpty() ? data : select(data, source.getItems());
    }
    Map<String, String> files = new HashMap<>();
    for (VolumeProjection source : volume.getProjected().getSources()) {
      if (source.getServiceAccountToken() != null) {
        files.put(source.getServiceAccountToken().getPath(), token());
      } else if (source.getConfigMap() != null) {
        files.putAll(
            select(configMap(source.getConfigMap().getName()), source.getConfigMap().getItems()));
      } else {
        source
            .getDownwardAPI()
            .getItems()
            .forEach(item -> files.put(item.getPath(), field(item.getFieldRef().getFieldPath())));
      }
    }
    return files;
  }

  private static Map<String, String> select(Map<String, String> data, List<KeyToPath> items) {
    Map<String, String> files = new HashMap<>();
    for (KeyToPath item : items) {
      if (!data.containsKey(item.getKey())) {
        throw new Missing("the key " + item.getKey());
      }
      files.put(item.getPath(), data.get(item.getKey()));
    }
    return items.isEmpty() ? data : files;
  }

  private String token() {
    String account = pod.getSpec().getServiceAccountName();
    String answer =
        api.send("POST", OBJECTS + "serviceaccounts/" + account + "/token", "{'spec':{}}")
            .orElseThrow(() -> new Missing("the service account " + account));
    return AdminClient.parse(answer, JsonNode.class).at("/status/token").asText();
  }

  private Map<String, String> secretData(String name) {
    Map<String, String> data = new HashMap<>();
    api.get(OBJECTS + "secrets/" + name, Secret.class)
        .ifPresent(found -> data.putAll(found.getData()));
    data.replaceAll(
        (key, text) -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
    return data;
  }

  @Override
  public Optional<String> secret(SecretKeySelector key) {
    Optional<String> value = Optional.ofNullable(secretData(key.getName()).get(key.getKey()));
    if (value.isEmpty() && !Boolean.TRUE.equals(key.getOptional())) {
      throw new Missing(key.getKey() + " of the Secret " + key.getName());
    }
    return value;
  }

  @Override
  public Map<String, String> configMap(String name) {
    return api.get(OBJECTS + "configmaps/" + name, ConfigMap.class)
        .orElseThrow(() -> new Missing("the ConfigMap " + name))
        .getData();
  }

  @Override
  public Map<String, String> labels() {
    return pod.getMetadata().getLabels();
  }

  @Override
  public String field(String path) {
    return switch (path) {
      case "metadata.name" -> pod.getMetadata().getName();
      case "metadata.namespace" -> pod.getMetadata().getNamespace();
      case "spec.nodeName" -> node;
      default -> throw new AssertionError("no value is known for " + path);
    };
  }
}
