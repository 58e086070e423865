package io.gofka.broker.api.group;

import io.gofka.common.GroupType;
import io.gofka.coordinator.group.story.Cause;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.coordinator.group.story.Moves;
import io.gofka.coordinator.group.story.Numbers;
import io.gofka.coordinator.group.story.Observed;
import io.gofka.coordinator.group.story.Rebalance;
import io.gofka.coordinator.group.story.StoryText;
import io.gofka.coordinator.group.story.Unowned;
import io.gofka.coordinator.group.story.Who;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;

/**
 * The history of a group as the command line, the page and the HTTP API get it. Fields may be
 * added, never changed: the command line of another release reads them. docs/http-api.md lists
 * them.
 */
public final class HistoryJson {
  private static final int MAX_AWAITED = 10;

  private final GroupStory story;
  private final boolean namesTopics;

  private HistoryJson(GroupStory story, boolean namesTopics) {
    this.story = story;
    this.namesTopics = namesTopics;
  }

  /**
   * @param namesTopics false leaves out all that can name a topic: the lists of partitions, and the
   *     details of causes
   */
  public static JsonObject of(String groupId, GroupStory story, boolean namesTopics) {
    return new HistoryJson(story, namesTopics).write(groupId);
  }

  private JsonObject write(String groupId) {
    Unowned unowned = namesTopics ? story.unowned() : story.unowned().withoutNames();
    JsonObject json =
        new JsonObject()
            .put("group", groupId)
            .put("type", story.type().toString())
            .put("state", story.state())
            .put("epoch", story.epoch())
            .put("topicsHidden", !namesTopics)
            .put("unowned", unowned(story.type(), unowned));
    story.underWay().ifPresent(open -> json.put("underWay", underWay(open)));
    return json.put("rebalances", array(story.finished(), this::rebalance));
  }

  private static JsonObject unowned(GroupType type, Unowned unowned) {
    return new JsonObject()
        .put("count", unowned.count())
        .put("partitions", array(unowned.partitions(), HistoryJson::numbers))
        .put("numMissingTopics", unowned.numMissingTopics())
        .put("missingTopics", new JsonArray(unowned.missingTopics()))
        .put("numUnmatchedPatterns", unowned.numUnmatchedPatterns())
        .put("unmatchedPatterns", new JsonArray(unowned.unmatchedPatterns()))
        .put("text", StoryText.unowned(type, unowned));
  }

  private JsonObject underWay(Rebalance open) {
    List<Who> awaited =
        story.members().stream()
            .filter(Observed.Member::awaited)
            .map(Observed.Member::who)
            .toList();
    return rebalance(open)
        .put("numAwaited", awaited.size())
        .put("awaited", array(awaited.stream().limit(MAX_AWAITED).toList(), HistoryJson::member));
  }

  private JsonObject rebalance(Rebalance one) {
    JsonObject json =
        new JsonObject()
            .put("type", one.type().toString())
            .put("epoch", one.epoch())
            .put("began", one.beganTimestampMs())
            .put("durationMs", one.durationMs())
            .put("membersBefore", one.membersBefore())
            .put("membersAfter", one.membersAfter())
            .put("numCauses", one.numCauses())
            .put("causes", array(one.causes(), this::cause));
    one.slowest()
        .ifPresent(slow -> json.put("slowest", member(slow.who()).put("waitedMs", slow.forMs())));
    one.moves().ifPresent(moves -> json.put("moves", moves(one.type(), moves)));
    return json;
  }

  private JsonObject cause(Rebalance.Timed timed) {
    Cause cause = namesTopics ? timed.cause() : timed.cause().withoutDetail();
    return new JsonObject()
        .put("afterMs", timed.afterMs())
        .put("kind", cause.kind().label())
        .put("member", member(cause.who()))
        .put("detail", cause.detail())
        .put("text", cause.text());
  }

  private JsonObject moves(GroupType type, Moves all) {
    Moves moves = namesTopics ? all : all.withoutNames();
    return new JsonObject()
        .put("moved", moves.moved())
        .put("assigned", moves.assigned())
        .put("revoked", moves.revoked())
        .put("unlisted", moves.unlisted())
        .put("text", StoryText.totals(type, moves))
        .put(
            "listed",
            array(
                moves.listed(),
                move ->
                    numbers(move.partitions())
                        .put("from", member(move.from()))
                        .put("to", member(move.to()))
                        .put("text", StoryText.move(move))));
  }

  private static JsonObject numbers(Numbers numbers) {
    return new JsonObject()
        .put("topic", numbers.topic())
        .put("partitions", numbers.ranges())
        .put("count", numbers.count());
  }

  /** Null for nobody. */
  private static JsonObject member(Who who) {
    return who.equals(Who.NOBODY)
        ? null
        : new JsonObject()
            .put("id", who.memberId())
            .put("name", who.name())
            .put("clientId", who.clientId())
            .put("host", who.host());
  }

  private static <T> JsonArray array(List<T> all, Function<T, JsonObject> write) {
    JsonArray array = new JsonArray();
    all.forEach(one -> array.add(write.apply(one)));
    return array;
  }
}
