package io.gofka.dashboard.area.group;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.share.DescribeShareOffsets;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The start offsets of this broker's share groups. Their coordinator doesn't learn when they
 * change, so they are asked for: once a second, some groups each time, one question at a time.
 */
final class ShareStarts {
  static final int MAX_ASKED = 50;

  private static final long PAUSE_MS = 1_000;

  /** As {@code positions} of the report; the group that was asked for longest ago is first. */
  private final Map<String, JsonObject> positions = new LinkedHashMap<>();

  private long notBeforeMs = Long.MIN_VALUE;

  /** The positions of a share group, which is asked for from now on. */
  JsonObject of(String groupId) {
    return positions.computeIfAbsent(groupId, first -> new JsonObject());
  }

  void remove(String groupId) {
    positions.remove(groupId);
  }

  /**
   * The groups to ask for now; {@link #onAnswer} must follow unless there are none.
   *
   * @param watched groups whose pages are open
   */
  List<String> due(Set<String> watched, long nowMs) {
    if (nowMs < notBeforeMs || positions.isEmpty()) {
      return List.of();
    }
    notBeforeMs = Long.MAX_VALUE;
    List<String> due =
        Stream.concat(watched.stream().filter(positions::containsKey), positions.keySet().stream())
            .distinct()
            .limit(MAX_ASKED)
            .toList();
    due.forEach(groupId -> positions.put(groupId, positions.remove(groupId)));
    return due;
  }

  /**
   * @param results empty if the question has failed
   * @return the groups whose positions have changed
   */
  List<String> onAnswer(List<DescribeShareOffsets.Result> results, long nowMs) {
    notBeforeMs = nowMs + PAUSE_MS;
    List<String> changed = new ArrayList<>();
    for (DescribeShareOffsets.Result result : results) {
      JsonObject before = positions.get(result.groupId());
      if (before != null && result.error() == ErrorCode.NONE) {
        JsonObject after = positions(result.offsets(), before, nowMs);
        if (!after.equals(before)) {
          positions.put(result.groupId(), after);
          changed.add(result.groupId());
        }
      }
    }
    return changed;
  }

  private static JsonObject positions(
      List<DescribeShareOffsets.Offset> offsets, JsonObject before, long nowMs) {
    JsonObject topics = new JsonObject();
    for (DescribeShareOffsets.Offset offset : offsets) {
      String topic = offset.partition().topic();
      String index = String.valueOf(offset.partition().partition());
      JsonObject known = before.getJsonObject(topic, new JsonObject()).getJsonObject(index);
      JsonObject position = offset.startOffset() < 0 ? null : position(offset, known, nowMs);
      position = position == null && offset.error() != ErrorCode.NONE ? known : position;
      if (position != null) {
        if (!topics.containsKey(topic)) {
          topics.put(topic, new JsonObject());
        }
        topics.getJsonObject(topic).put(index, position);
      }
    }
    return topics;
  }

  /**
   * @param known the position before; null if there was none
   */
  private static JsonObject position(
      DescribeShareOffsets.Offset offset, JsonObject known, long nowMs) {
    boolean same = known != null && known.getLong("offset") == offset.startOffset();
    JsonObject position =
        new JsonObject()
            .put("offset", offset.startOffset())
            .put("at", same ? known.getLong("at") : nowMs);
    return offset.lag() < 0 ? position : position.put("lag", offset.lag());
  }
}
