package io.gofka.cli.kubernetes;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Keeps the progress of a change in annotations of the StatefulSet, and of the ConfigMap that an
 * uninstall leaves. It never writes a field that the chart has, because Helm's next upgrade would
 * conflict with that.
 */
record StatefulSetPods(ApiServer api, String name) implements BrokerPods {
  private static final String LAYOUT = "gofka.io/layout";
  private static final String RETENTION = "gofka.io/retention";
  private static final String MEMBERS = "gofka.io/members";
  private static final String DECLARED = "gofka.io/declared-replicas";

  /** {@code k8s/chart/templates/guard.yaml} reads it. */
  private static final String ALLOWED = "gofka.io/allowed-replicas";

  private String path() {
    return api.path("apis/apps/v1", "statefulsets", name);
  }

  private String keptPath() {
    return api.path("api/v1", "configmaps", name + "-quorum");
  }

  @Override
  public Optional<State> read() {
    return api.get(path()).map(this::state);
  }

  private State state(JsonObject set) {
    JsonObject status = set.getJsonObject("status", JsonObject.of());
    long generation = set.getJsonObject("metadata").getLong("generation");
    int replicas = set.getJsonObject("spec").getInteger("replicas");
    boolean rolledOut =
        status.getLong("observedGeneration", 0L) == generation
            && Stream.of("replicas", "updatedReplicas", "readyReplicas")
                .allMatch(count -> status.getInteger(count, 0) == replicas);
    return new State(
        generation,
        replicas,
        status.getInteger("readyReplicas", 0),
        rolledOut,
        annotations(set).getString(LAYOUT, ""),
        number(set, MEMBERS));
  }

  /** For {@link Rollback}. Empty without a StatefulSet, or if it lacks the annotation. */
  Optional<String> retention() {
    return api.get(path()).map(set -> annotations(set).getString(RETENTION));
  }

  private static JsonObject annotations(JsonObject object) {
    return object.getJsonObject("metadata").getJsonObject("annotations", JsonObject.of());
  }

  private static OptionalInt number(JsonObject object, String annotation) {
    String count = annotations(object).getString(annotation);
    if (count != null && !count.matches("\\d{1,9}")) {
      throw new StepFailed(
          "The annotation %s of the %s %s is no number: %s. Remove it."
              .formatted(
                  annotation,
                  object.getString("kind"),
                  object.getJsonObject("metadata").getString("name"),
                  count));
    }
    return count == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(count));
  }

  @Override
  public Optional<Layout.Tls> tlsOf(String pod) {
    return api.get(api.path("api/v1", "pods", pod)).map(StatefulSetPods::tls);
  }

  private static Layout.Tls tls(JsonObject pod) {
    List<String> variables =
        objects(pod.getJsonObject("spec"), "containers")
            .flatMap(container -> objects(container, "env"))
            .map(variable -> variable.getString("name"))
            .toList();
    if (!variables.contains("SERVER_CLUSTER_TLS_KEYSTORE")) {
      return Layout.Tls.OFF;
    }
    // The chart sets this variable only to false.
    return variables.contains("SERVER_CLUSTER_TLS_REQUIRED") ? Layout.Tls.OPTIONAL : Layout.Tls.ON;
  }

  private static Stream<JsonObject> objects(JsonObject parent, String field) {
    return parent.getJsonArray(field, JsonArray.of()).stream().map(JsonObject.class::cast);
  }

  @Override
  public void setMembers(int count) {
    annotate(path(), new JsonObject().put(MEMBERS, Integer.toString(count)).putNull(ALLOWED));
  }

  @Override
  public void allowReplicas(int count, long generation) {
    annotate(path(), JsonObject.of(ALLOWED, count + "@" + generation));
  }

  /** The declared count covers brokers that have started in a change that hasn't ended. */
  @Override
  public int claimsInUse() {
    return api.get(keptPath())
        .map(kept -> Math.max(number(kept, MEMBERS).orElse(0), number(kept, DECLARED).orElse(0)))
        .orElse(0);
  }

  @Override
  public void setClaimsInUse(int count) {
    annotate(keptPath(), JsonObject.of(MEMBERS, Integer.toString(count)));
  }

  private void annotate(String path, JsonObject annotations) {
    if (!api.patch(path, JsonObject.of("metadata", JsonObject.of("annotations", annotations)))) {
      throw new StepFailed(path + " is being changed. Try again.");
    }
  }

  @Override
  public void restart(int id) {
    api.delete(api.path("api/v1", "pods", name + "-" + id));
  }
}
