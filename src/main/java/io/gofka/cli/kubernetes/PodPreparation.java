package io.gofka.cli.kubernetes;

import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;

/** What a node needs from Kubernetes, and can't get through the fields of its pod. */
final class PodPreparation {
  private static final int SECRET_BYTES = 24;

  private final ApiServer api;

  PodPreparation(ApiServer api) {
    this.api = api;
  }

  /**
   * Gives the chart's empty Secret its random values. Values from a template would change at each
   * upgrade wherever the template can't read the cluster, as in Argo CD.
   *
   * @return false if the Secret has values already
   */
  boolean fillSecret(String name) {
    String path = api.path("api/v1", "secrets", name);
    while (true) {
      JsonObject secret = require(path, "Secret " + name);
      if (!secret.getJsonObject("data", JsonObject.of()).isEmpty()) {
        return false;
      }
      // All pods of a new cluster get here together. With the version, only the first patch counts.
      String version = secret.getJsonObject("metadata").getString("resourceVersion");
      JsonObject values =
          JsonObject.of(
              "metadata", JsonObject.of("resourceVersion", version),
              "immutable", true,
              "data", JsonObject.of("cluster-secret", random(), "admin-password", random()));
      if (api.patch(path, values)) {
        return true;
      }
    }
  }

  private static String random() {
    byte[] bytes = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(bytes);
    String text = HexFormat.of().formatHex(bytes);
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
  }

  Optional<String> labelOfNode(String node, String label) {
    return Optional.ofNullable(
        require("/api/v1/nodes/" + node, "Node " + node)
            .getJsonObject("metadata")
            .getJsonObject("labels", JsonObject.of())
            .getString(label));
  }

  /** Without its own Service, a broker would advertise a port that may lead to another cluster. */
  int nodePort(String service) {
    Integer port =
        require(api.path("api/v1", "services", service), "Service " + service)
            .getJsonObject("spec")
            .getJsonArray("ports")
            .getJsonObject(0)
            .getInteger("nodePort");
    if (port == null) {
      throw new StepFailed(
          "The Service " + service + " has no node port. Upgrade the release to restore it.");
    }
    return port;
  }

  private JsonObject require(String path, String what) {
    return api.get(path)
        .orElseThrow(
            () ->
                new StepFailed(
                    "The %s doesn't exist. See whether the last install or upgrade has failed."
                        .formatted(what)));
  }
}
