package io.gofka.cli.kubernetes;

import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Keeps the progress of a change in annotations of the StatefulSet. It never writes a field that
 * the chart has, because Helm's next upgrade would conflict with that.
 */
record StatefulSetPods(ApiServer api, String name) implements BrokerPods {
  private static final String LAYOUT = "gofka.io/layout";
  private static final String MEMBERS = "gofka.io/members";

  /** {@code k8s/chart/templates/guard.yaml} reads it. */
  private static final String ALLOWED = "gofka.io/allowed-replicas";

  private String path() {
    return api.path("apis/apps/v1", "statefulsets", name);
  }

  @Override
  public Optional<State> read() {
    return api.get(path()).map(this::state);
  }

  private State state(JsonObject set) {
    JsonObject metadata = set.getJsonObject("metadata");
    JsonObject annotations = metadata.getJsonObject("annotations", JsonObject.of());
    JsonObject status = set.getJsonObject("status", JsonObject.of());
    long generation = metadata.getLong("generation");
    int replicas = set.getJsonObject("spec").getInteger("replicas");
    boolean rolledOut =
        status.getLong("observedGeneration", 0L) == generation
            && Stream.of("replicas", "updatedReplicas", "readyReplicas")
                .allMatch(count -> status.getInteger(count, 0) == replicas);
    return new State(
        generation, replicas, rolledOut, annotations.getString(LAYOUT, ""), members(annotations));
  }

  private OptionalInt members(JsonObject annotations) {
    String count = annotations.getString(MEMBERS);
    if (count != null && !count.matches("\\d{1,9}")) {
      throw new StepFailed(
          "The annotation %s of the StatefulSet %s is no number: %s. Remove it."
              .formatted(MEMBERS, name, count));
    }
    return count == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(count));
  }

  @Override
  public void setMembers(int count) {
    annotate(new JsonObject().put(MEMBERS, Integer.toString(count)).putNull(ALLOWED));
  }

  @Override
  public void allowReplicas(int count, long generation) {
    annotate(JsonObject.of(ALLOWED, count + "@" + generation));
  }

  private void annotate(JsonObject annotations) {
    if (!api.patch(path(), JsonObject.of("metadata", JsonObject.of("annotations", annotations)))) {
      throw new StepFailed("The StatefulSet " + name + " is being changed. Try again.");
    }
  }

  @Override
  public void restart(int id) {
    api.delete(api.path("api/v1", "pods", name + "-" + id));
  }
}
