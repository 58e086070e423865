package io.gofka.dashboard.area.group;

import io.gofka.dashboard.area.group.GroupTrouble.Kind;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.dashboard.cluster.ClusterEvent.Level;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Adds one event when the {@link GroupTrouble} of a group begins, and one when it is over. */
final class TroubleEvents {
  /** The worst ones; more would push all other events out. */
  private static final int MOST = 5;

  /** A group that has moved to another coordinator is missing, or seems well, for some seconds. */
  static final int CALM_LOOKS = 15;

  private static final class Told {
    final GroupTrouble trouble;
    int calmLooks;

    Told(GroupTrouble trouble) {
      this.trouble = trouble;
    }
  }

  private final Cluster cluster;
  private final GroupLags lags;
  private final Map<String, Told> told = new TreeMap<>();

  TroubleEvents(Cluster cluster, GroupLags lags) {
    this.cluster = cluster;
    this.lags = lags;
  }

  /** To be called each second. */
  void onLook() {
    told.entrySet().removeIf(entry -> maybeEnd(entry.getKey(), entry.getValue()));
    lags.all().stream()
        .filter(group -> group.trouble().isPresent())
        .limit(MOST)
        .forEach(group -> maybeBegin(group.group(), group.trouble().orElseThrow()));
  }

  private void maybeBegin(String group, GroupTrouble trouble) {
    Told before = told.put(group, new Told(trouble));
    if (before == null || !before.trouble.equals(trouble)) {
      String detail =
          trouble.kind() == Kind.LOST_MEMBERS ? " while records arrive" : ": " + trouble.detail();
      tell(group, Level.WARN, trouble.said(group) + detail + ".");
    }
  }

  /** Returns whether the trouble is over. */
  private boolean maybeEnd(String name, Told before) {
    Optional<GroupLag> group = lags.of(name);
    boolean hasMembers = group.filter(known -> known.members() > 0).isPresent();
    if (hasMembers && before.trouble.kind() == Kind.LOST_MEMBERS) {
      tell(name, Level.OK, name + " has members again.");
      return true;
    }
    boolean calm = group.map(known -> known.trouble().isEmpty()).orElseGet(this::allNodesAnswer);
    before.calmLooks = calm ? before.calmLooks + 1 : 0;
    if (before.calmLooks < CALM_LOOKS) {
      return false;
    }
    if (hasMembers) {
      tell(name, Level.OK, name + " reads all that it subscribes to again.");
    } else if (group.isEmpty()) {
      tell(name, Level.INFO, name + " is deleted.");
    } else {
      tell(name, Level.INFO, name + " has no members, but its offsets move or no records arrive.");
    }
    return true;
  }

  private boolean allNodesAnswer() {
    return cluster.nodes().values().stream().allMatch(node -> node.lost().isEmpty());
  }

  /** Another node's page may have told the same. */
  private void tell(String group, Level level, String text) {
    boolean known =
        cluster.events().stream()
            .filter(event -> event.type() == ClusterEvent.Type.GROUP_CHANGED)
            .filter(event -> group.equals(event.about().getValue("group")))
            .max(Comparator.comparingLong(ClusterEvent::atMs))
            .filter(last -> last.text().equals(text))
            .isPresent();
    if (!known) {
      cluster.tell(
          ClusterEvent.Type.GROUP_CHANGED, level, text, new JsonObject().put("group", group));
    }
  }
}
