package io.gofka.chaos.traffic;

import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.report.DemoClients;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The consumer groups whose members a node runs. */
final class Groups implements ClientKind {
  @Override
  public String plural() {
    return "groups";
  }

  @Override
  public String singular() {
    return "group";
  }

  @Override
  public List<Field> fields() {
    return List.of(
        Field.optional(
            "topics", Field.Type.LIST, "Names of the topics that it reads, at least one."),
        Field.optional("members", Field.Type.WHOLE, "Number of its consumers; 1 for a new group."),
        Field.optional(
            "speed",
            Field.Type.WHOLE,
            "Records a second that each of them handles; 0 for as many as it can, as in a new"
                + " group."),
        Field.optional(
            "from",
            Field.Type.TEXT,
            "Where it begins in partitions that it has not read before: latest, as in a new group,"
                + " or earliest."));
  }

  @Override
  public Set<String> ids(TrafficShell traffic) {
    return traffic.groups().keySet();
  }

  @Override
  public Set<String> ids(DemoClients reported) {
    return reported.groupsById().keySet();
  }

  @Override
  public Future<Void> add(TrafficShell traffic, Arguments wanted) {
    traffic.addGroup(plan(wanted, Optional.empty()));
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> set(TrafficShell traffic, Arguments wanted) {
    return traffic.setGroup(plan(wanted, Optional.of(traffic.group(wanted.text("id")).plan())));
  }

  private static GroupPlan plan(Arguments wanted, Optional<GroupPlan> before) {
    JsonArray topics = wanted.list("topics");
    return new GroupPlan(
        wanted.text("id"),
        topics.isEmpty()
            ? before.map(GroupPlan::topics).orElse(List.of())
            : topics.stream().map(String::valueOf).toList(),
        wanted.optionalWhole("members").orElse(before.map(GroupPlan::members).orElse(1L)),
        wanted.optionalWhole("speed").orElse(before.map(GroupPlan::speed).orElse(0L)),
        wanted
            .optionalText("from")
            .map(GroupPlan::fromStart)
            .orElse(before.map(GroupPlan::fromStart).orElse(false)));
  }

  @Override
  public void start(TrafficShell traffic, String id) {
    traffic.group(id).start();
  }

  @Override
  public Future<Void> stop(TrafficShell traffic, String id) {
    return traffic.group(id).stop();
  }

  @Override
  public Future<Void> remove(TrafficShell traffic, String id) {
    return traffic.removeGroup(id);
  }
}
