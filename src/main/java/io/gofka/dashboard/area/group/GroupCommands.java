package io.gofka.dashboard.area.group;

import io.gofka.common.ShellCommand;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Meaning;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.platform.security.Operation;
import io.gofka.tools.admin.SavedOffsets;
import io.gofka.tools.admin.Tools;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Deletes groups and what they have committed, removes members, and tells rebalances. */
final class GroupCommands {
  static final Field GROUP = Field.required("group", Field.Type.TEXT, "Name of the group.");

  static final String NAME = "The group's name.";

  record Changed(@Meaning(NAME) String group) {}

  private record Forgotten(
      @Meaning(NAME) String group, @Meaning("The topic's name.") String topic) {}

  private record Removed(
      @Meaning(NAME) String group, @Meaning("The removed member.") String member) {}

  private record Offsets(
      @Meaning("Each has `group`, `topic`, `partition` and `offset`.") JsonArray committed,
      @Meaning("For each topic, the call of `gofka groups reset` that commits these offsets.")
          List<String> commands) {}

  private final ClientAnswers client;

  GroupCommands(ClientAnswers client) {
    this.client = client;
  }

  List<Call> calls() {
    return List.of(
        new Call(
            "group.delete",
            "DELETE",
            "/groups/{group}",
            Access.COMMAND,
            Permission.onGroup(Operation.DELETE),
            "Deletes a group that has no members, with all its offsets.",
            List.of(GROUP),
            Changed.class,
            this::delete),
        new Call(
            "group.forget",
            "DELETE",
            "/groups/{group}/topics/{topic}",
            Access.COMMAND,
            Permission.onGroup(Operation.DELETE).and(Permission.onTopic(Operation.READ)),
            "Deletes a group's offsets in a topic that it no longer reads.",
            List.of(GROUP, Field.required("topic", Field.Type.TEXT, "Name of the topic.")),
            Forgotten.class,
            this::forget),
        new Call(
            "group.remove",
            "DELETE",
            "/groups/{group}/members/{member}",
            Access.COMMAND,
            Permission.onGroup(Operation.READ),
            "Removes a member from a classic or consumer group. A member that still runs joins again.",
            List.of(
                GROUP, Field.required("member", Field.Type.TEXT, "Its member id or instance id.")),
            Removed.class,
            this::remove),
        new Call(
            "group.history",
            "GET",
            "/groups/{group}/history",
            Access.FIGURES,
            Permission.onGroup(Operation.DESCRIBE),
            "Tells a group's last rebalances, the latest first, and the partitions that nobody owns.",
            List.of(GROUP),
            this::history),
        new Call(
            "group.offsets",
            "GET",
            "/groups/{group}/offsets",
            Access.FIGURES,
            Permission.onGroup(Operation.DESCRIBE),
            "Tells a group's committed offsets, and the commands that put them back after a deletion.",
            List.of(GROUP),
            Offsets.class,
            this::offsets));
  }

  private Future<Offsets> offsets(Arguments wanted) {
    String group = wanted.text("group");
    return client
        .ask(
            wanted.caller(),
            "The offsets of " + group + " can’t be shown.",
            gofka -> Tools.of(gofka).groups().committedOffsets(group))
        .map(offsets -> new SavedOffsets(group, offsets))
        .map(it -> new Offsets(it.json(), it.commands(ShellCommand.NONE)));
  }

  private Future<JsonObject> history(Arguments wanted) {
    String group = wanted.text("group");
    return client
        .ask(
            wanted.caller(),
            "The history of " + group + " can’t be shown.",
            gofka -> Tools.of(gofka).groups().history(group))
        .map(
            found ->
                found.orElseThrow(
                    () ->
                        Refused.notFound(
                            "There is no group " + group + ", or its coordinator is not Gofka.")));
  }

  private Future<Removed> remove(Arguments wanted) {
    String group = wanted.text("group");
    String member = wanted.text("member");
    return client
        .carryOut(
            wanted.caller(),
            "The member was not removed.",
            gofka -> Tools.of(gofka).groups().planRemoveMember(group, member))
        .map(done -> new Removed(group, member));
  }

  private Future<Changed> delete(Arguments wanted) {
    String group = wanted.text("group");
    String undone = group + " was not deleted.";
    return client
        .carryOut(wanted.caller(), undone, gofka -> gofka.admin().planDeleteGroup(group))
        .map(done -> new Changed(group));
  }

  private Future<Forgotten> forget(Arguments wanted) {
    String group = wanted.text("group");
    String topic = wanted.text("topic");
    return client
        .carryOut(
            wanted.caller(),
            "The offsets of " + group + " in " + topic + " were not deleted.",
            gofka -> gofka.admin().planDeleteOffsets(group, topic))
        .map(done -> new Forgotten(group, topic));
  }
}
