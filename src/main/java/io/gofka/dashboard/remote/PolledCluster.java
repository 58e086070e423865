package io.gofka.dashboard.remote;

import io.gofka.client.Gofka;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.Section;
import io.gofka.metadata.image.ClusterImage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Any Kafka cluster, as a client sees it. Confined to the event loop of the dashboard. */
public final class PolledCluster implements Cluster {
  public PolledCluster(Vertx vertx, Gofka client) {}

  /** Reads the metadata; fails with the client's error. */
  public Future<Void> start() {
    return Future.succeededFuture();
  }

  /** Somebody looks, or nobody any more. */
  public void watched(boolean somebody) {}

  /** Reads again what a command may have changed. Never fails. */
  public Future<Void> refresh() {
    return Future.succeededFuture();
  }

  public Future<Void> close() {
    return Future.succeededFuture();
  }

  @Override
  public Optional<Gap> gap(Gap.Part part) {
    return Optional.of(Gap.PENDING);
  }

  @Override
  public long nowMs() {
    return 0;
  }

  @Override
  public String selfNodeId() {
    return "dashboard";
  }

  @Override
  public ClusterImage image() {
    return ClusterImage.EMPTY;
  }

  @Override
  public SortedMap<String, NodeState> nodes() {
    return new TreeMap<>();
  }

  @Override
  public List<ClusterEvent> events() {
    return List.of();
  }

  @Override
  public void tell(
      ClusterEvent.Type type, ClusterEvent.Level level, String text, JsonObject about) {}

  @Override
  public ClusterImage imageAt(long atMs) {
    return image();
  }

  @Override
  public void eachSecond(Runnable action) {}

  @Override
  public AutoCloseable interest(Section<?> section, JsonObject details) {
    return () -> {};
  }

  @Override
  public Future<JsonObject> ask(String nodeId, String call, JsonObject request) {
    return Future.failedFuture(new Refused("Only the page of a Gofka node knows that."));
  }
}
