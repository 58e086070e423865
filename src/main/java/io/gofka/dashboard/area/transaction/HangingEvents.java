package io.gofka.dashboard.area.transaction;

import io.gofka.client.OpenTransaction.State;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Adds one event for each transaction that hangs, so that Now and Events mention it. */
final class HangingEvents {
  /** The oldest ones; more would push all other events out. */
  private static final int MOST = 5;

  private final Cluster cluster;
  private Set<JsonObject> told = Set.of();

  HangingEvents(Cluster cluster) {
    this.cluster = cluster;
  }

  void onLook(List<ShownTransaction> worstFirst) {
    Set<JsonObject> hanging = new HashSet<>();
    for (ShownTransaction open : worstFirst) {
      if (hanging.size() < MOST
          && open.isHanging(cluster.nowMs())
          && open.state() != State.UNKNOWN) {
        JsonObject about =
            new JsonObject()
                .put("transaction", open.key())
                .put("began", Long.toString(open.beganMs()));
        hanging.add(about);
        if (!told.contains(about) && !toldByAnother(about)) {
          cluster.tell(
              ClusterEvent.Type.TRANSACTION_HANGS, ClusterEvent.Level.WARN, text(open), about);
        }
      }
    }
    told = hanging;
  }

  private boolean toldByAnother(JsonObject about) {
    return cluster.events().stream().anyMatch(event -> event.about().equals(about));
  }

  private static String text(ShownTransaction open) {
    return open.state() == State.ORPHANED
        ? open.name()
            + " has left a transaction open in "
            + open.parts().get(0).topicPartition()
            + "."
        : open.name() + " keeps a transaction open for more than a minute.";
  }
}
