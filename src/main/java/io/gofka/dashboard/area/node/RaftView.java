package io.gofka.dashboard.area.node;

import io.gofka.dashboard.area.node.Members.Member;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.report.ReportedRaft;
import io.gofka.dashboard.report.ReportedRaft.Election;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The quorum: {@code {known, said, rest, term, end, voters, observers, elections, events}}. Voters
 * and observers are {@code {node: {name, id, leads, level, word, since, end, commit, snapshot}}};
 * what is unknown is missing.
 */
final class RaftView implements View {
  private static final int EVENTS = 8;

  private final Cluster cluster;
  private final Function<Cluster, OnPurpose> onPurpose;
  private final CurrentPlacement placements;

  RaftView(Cluster cluster, Function<Cluster, OnPurpose> onPurpose) {
    this.cluster = cluster;
    this.onPurpose = onPurpose;
    this.placements = new CurrentPlacement(cluster);
  }

  @Override
  public JsonObject show() {
    Collection<NodeState> nodes = cluster.nodes().values();
    Quorum quorum = Quorum.of(nodes);
    Members members =
        Members.of(nodes, placements.get(), quorum, onPurpose.apply(cluster), cluster.nowMs());
    JsonObject voters = new JsonObject();
    List<NodeTrouble> troubles = new ArrayList<>();
    int behind = 0;
    Optional<String> leader = Optional.empty();
    for (Member member : members.controllers()) {
      String nodeId = member.node().nodeId();
      boolean leads = quorum.leader().equals(Optional.of(nodeId));
      String name = "Controller " + member.node().id();
      if (leads) {
        leader = Optional.of(name);
      }
      Optional<NodeTrouble> trouble = member.trouble("controller " + member.node().id(), false);
      trouble.ifPresent(troubles::add);
      behind += trouble.isEmpty() && quorum.behind(nodeId).orElse(0) > 0 ? 1 : 0;
      voters.put(nodeId, row(member, name, quorum).put("leads", leads));
    }
    JsonObject observers = new JsonObject();
    for (Member member : members.brokers()) {
      String nodeId = member.node().nodeId();
      if (!voters.containsKey(nodeId) && quorum.end(nodeId).isPresent()) {
        observers.put(nodeId, row(member, NodeName.of(member.node()), quorum));
      }
    }
    RaftSentence sentence = RaftSentence.of(leader, quorum.term(), voters.size(), troubles, behind);
    return new JsonObject()
        .put("known", quorum.known())
        .put("said", sentence.said())
        .put("rest", sentence.rest())
        .put("term", quorum.term())
        .put("end", quorum.end())
        .put("voters", voters)
        .put("observers", observers)
        .put("elections", elections(nodes))
        .put("events", LatestEvents.of(cluster, EVENTS));
  }

  private static JsonObject row(Member member, String name, Quorum quorum) {
    NodeState node = member.node();
    NodeCondition condition = member.condition();
    JsonObject row =
        new JsonObject()
            .put("name", name)
            .put("id", node.id())
            .put("level", condition.level().word())
            .put("word", condition.word());
    condition.silentSinceMs().ifPresent(since -> row.put("since", since));
    quorum.end(node.nodeId()).ifPresent(end -> row.put("end", end));
    if (node.lost().isEmpty()) {
      node.find(ReportedRaft.SECTION)
          .ifPresent(
              raft ->
                  row.put("state", raft.state())
                      .put("end", raft.end())
                      .put("commit", raft.commit())
                      .put("snapshot", raft.snapshot()));
    }
    return row;
  }

  private JsonArray elections(Collection<NodeState> nodes) {
    JsonArray elections = new JsonArray();
    for (Election election : Elections.of(nodes)) {
      NodeState leader = cluster.nodes().get(election.leader());
      elections.add(
          RecordJson.of(election)
              .put("why", Elections.sentence(election.why(), nodes))
              .put("name", leader == null ? election.leader() : "Controller " + leader.id()));
    }
    return elections;
  }
}
