package io.gofka.dashboard.area.group;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.share.DescribeShareOffsets;
import io.gofka.dashboard.report.ReportedGroup.Position;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  private final Map<String, Map<String, Map<Integer, Position>>> positions = new LinkedHashMap<>();

  private long notBeforeMs = Long.MIN_VALUE;

  /** The positions of a share group, which is asked for from now on. */
  Map<String, Map<Integer, Position>> of(String groupId) {
    return positions.computeIfAbsent(groupId, first -> Map.of());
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
      Map<String, Map<Integer, Position>> before = positions.get(result.groupId());
      if (before != null && result.error() == ErrorCode.NONE) {
        Map<String, Map<Integer, Position>> after = positions(result.offsets(), before, nowMs);
        if (!after.equals(before)) {
          positions.put(result.groupId(), after);
          changed.add(result.groupId());
        }
      }
    }
    return changed;
  }

  private static Map<String, Map<Integer, Position>> positions(
      List<DescribeShareOffsets.Offset> offsets,
      Map<String, Map<Integer, Position>> before,
      long nowMs) {
    Map<String, Map<Integer, Position>> topics = new LinkedHashMap<>();
    for (DescribeShareOffsets.Offset offset : offsets) {
      String topic = offset.partition().topic();
      int index = offset.partition().partition();
      Optional<Position> known =
          Optional.ofNullable(before.getOrDefault(topic, Map.of()).get(index));
      position(offset, known, nowMs)
          .ifPresent(
              position ->
                  topics
                      .computeIfAbsent(topic, first -> new LinkedHashMap<>())
                      .put(index, position));
    }
    return topics;
  }

  /**
   * @param known the position before, which stays while the partition's state can't be read
   */
  private static Optional<Position> position(
      DescribeShareOffsets.Offset offset, Optional<Position> known, long nowMs) {
    if (offset.startOffset() < 0) {
      return offset.error() == ErrorCode.NONE ? Optional.empty() : known;
    }
    long atMs =
        known.filter(same -> same.offset() == offset.startOffset()).map(Position::at).orElse(nowMs);
    return Optional.of(
        new Position(
            offset.startOffset(), atMs, Optional.of(offset.lag()).filter(lag -> lag >= 0)));
  }
}
