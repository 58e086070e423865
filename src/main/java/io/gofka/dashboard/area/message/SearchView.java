package io.gofka.dashboard.area.message;

import io.gofka.client.Gofka;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.feed.View;
import io.gofka.tools.inspect.Field;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Shows a search or a tail, which runs as long as somebody looks. See {@link Search#shown} and
 * {@link Tail#shown} for the state. It also has the names of the {@code columns}, the {@code
 * offline} partitions, which are left out, why the {@code registry} has not given a schema, why it
 * waits for the {@code bucket}, and the {@code transactions} of {@link HoldingTransactions}.
 */
final class SearchView implements View {
  private final Vertx vertx;
  private final Cluster cluster;
  private final Selection selection;
  private final Caller caller;
  private final Runnable closed;
  private final BucketWaits waits;
  private JsonObject failure = new JsonObject().put("state", "starting");
  private ShownSearch search;
  private String deployment;
  private List<Integer> online; // Null until the search has been told.
  private boolean over;

  /**
   * @param closed called once, when the view is closed
   */
  SearchView(
      DashboardContext context,
      Caller caller,
      Selection selection,
      Function<Gofka, ? extends VerticleBase> begin,
      Runnable closed) {
    this.vertx = context.vertx();
    this.cluster = context.cluster();
    this.selection = selection;
    this.caller = caller;
    this.closed = closed;
    this.waits = new BucketWaits(context, caller, selection.topic());
    context
        .client()
        .apply(caller)
        .compose(connected -> over ? Future.succeededFuture() : run(begin.apply(connected)))
        .onFailure(
            cause ->
                failure = new JsonObject().put("state", "failed").put("why", cause.getMessage()));
  }

  private Future<Void> run(VerticleBase verticle) {
    search = (ShownSearch) verticle;
    return vertx
        .deployVerticle(verticle, new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER))
        .compose(
            id -> {
              deployment = id;
              if (over) {
                return vertx.undeploy(id);
              }
              show(); // Begins to read.
              return Future.succeededFuture();
            });
  }

  @Override
  public JsonObject show() {
    if (deployment == null) {
      return failure;
    }
    SelectedPartitions partitions;
    try {
      partitions = SelectedPartitions.of(cluster.image(), selection);
    } catch (Refused missing) {
      return new JsonObject().put("state", "failed").put("why", missing.getMessage());
    }
    if (!partitions.online().equals(online)) {
      online = partitions.online();
      search.onPartitions(online);
    }
    JsonObject shown = new JsonObject(new LinkedHashMap<>(search.shown().getMap()));
    waits.why(search.stalled()).ifPresent(why -> shown.put("bucket", why));
    return TopicSchemas.withTrouble(shown, selection.decoder())
        .put("columns", new JsonArray(selection.columns().stream().map(Field::name).toList()))
        .put("offline", new JsonArray(partitions.offline()))
        .put("transactions", HoldingTransactions.shown(cluster, selection, caller));
  }

  /** Pauses the search, or lets it go on. */
  void steer(Consumer<Search> change) {
    if (search != null) {
      search.steer(change);
    }
  }

  @Override
  public void close() {
    over = true;
    closed.run();
    if (deployment != null) {
      vertx.undeploy(deployment);
    }
  }
}
