package io.gofka.chaos.story;

import io.gofka.dashboard.cluster.ClusterEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The lines of a story. Each time among the story's figures is the time of a line, so the figures
 * and the lines can't disagree. Results count from the story's beginning.
 */
final class Timeline {
  static final int MAX_LINES = 100;

  private static final String IN_SYNC =
      "Every partition has a leader and all its replicas in sync.";

  /** Events by which the cluster shows that it has noticed a fault. */
  private static final Set<ClusterEvent.Type> NOTICES =
      EnumSet.of(
          ClusterEvent.Type.BROKER_FENCED,
          ClusterEvent.Type.BROKER_LEFT,
          ClusterEvent.Type.DISK_CHANGED,
          ClusterEvent.Type.RECORDS_DAMAGED,
          ClusterEvent.Type.CONTROLLER_LOST,
          ClusterEvent.Type.CONTROLLER_ELECTED,
          ClusterEvent.Type.LEADERS_MOVED,
          ClusterEvent.Type.LEADERS_LOST,
          ClusterEvent.Type.COPIES_BEHIND);

  /** A recovery in several steps counts when its last partition has recovered. */
  private static final Set<ClusterEvent.Type> TIMED_BY_LAST_STEP =
      EnumSet.of(ClusterEvent.Type.LEADERS_MOVED, ClusterEvent.Type.COPIES_IN_SYNC);

  /**
   * @param event what the line tells; empty for the story's own lines
   * @param growsUntilMs until when the event may take in more partitions
   */
  private record Line(
      long atMs, String level, String text, Optional<ClusterEvent> event, long growsUntilMs) {
    boolean tells(Predicate<ClusterEvent> wanted) {
      return event.filter(wanted).isPresent();
    }
  }

  private final long beginMs;
  private final List<Line> lines = new ArrayList<>();

  Timeline(long beginMs) {
    this.beginMs = beginMs;
  }

  void add(long atMs, String level, String text) {
    add(new Line(atMs, level, text, Optional.empty(), 0));
  }

  private void add(Line line) {
    if (lines.size() < MAX_LINES) {
      lines.add(line);
    }
  }

  /** Adds a line even to a full timeline. */
  void addLast(long atMs, String level, String text) {
    lines.add(new Line(atMs, level, text, Optional.empty(), 0));
  }

  /** In a full timeline, this line replaces the earlier lines of its kind. */
  void addInSync(long atMs) {
    if (lines.size() >= MAX_LINES) {
      lines.removeIf(line -> line.text.equals(IN_SYNC));
    }
    addLast(atMs, "ok", IN_SYNC);
  }

  /** Adds the event's line, or rewrites the line if the event has taken in more partitions. */
  void onEvent(ClusterEvent event, long nowMs) {
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).tells(told -> told.number() == event.number())) {
        if (lines.get(i).tells(told -> !told.text().equals(event.text()))) {
          lines.set(i, lineOf(event, nowMs));
        }
        return;
      }
    }
    add(lineOf(event, nowMs));
  }

  private static Line lineOf(ClusterEvent event, long nowMs) {
    boolean grows = event.about().containsKey("partitions");
    return new Line(
        TIMED_BY_LAST_STEP.contains(event.type())
            ? event.about().getLong("lastAt", event.atMs())
            : event.atMs(),
        event.level().name().toLowerCase(Locale.ROOT),
        event.text().endsWith(".") ? event.text() : event.text() + ".",
        Optional.of(event),
        grows ? Math.max(event.atMs(), nowMs) + ClusterEvent.GROWS_MS : 0);
  }

  Optional<Long> noticedMs() {
    return first(event -> NOTICES.contains(event.type()));
  }

  /**
   * When the partitions of these brokers had new leaders. Without such partitions, when any leader
   * first moved, or else when a controller was elected.
   */
  Optional<Long> leadersMs(Collection<Integer> brokers) {
    Predicate<ClusterEvent> moved = event -> event.type() == ClusterEvent.Type.LEADERS_MOVED;
    return brokers.stream()
        .map(id -> first(moved.and(event -> id.equals(event.about().getInteger("broker")))))
        .flatMap(Optional::stream)
        .max(Comparator.naturalOrder())
        .or(() -> first(moved))
        .or(() -> first(event -> event.type() == ClusterEvent.Type.CONTROLLER_ELECTED));
  }

  /** When all replicas last came into sync. */
  Optional<Long> inSyncMs() {
    return lines.stream()
        .filter(line -> line.text.equals(IN_SYNC))
        .map(this::afterMs)
        .max(Comparator.naturalOrder());
  }

  private Optional<Long> first(Predicate<ClusterEvent> wanted) {
    return lines.stream()
        .filter(line -> line.tells(wanted))
        .map(this::afterMs)
        .min(Comparator.naturalOrder());
  }

  private long afterMs(Line line) {
    return Math.max(0, line.atMs - beginMs);
  }

  /**
   * The lines in the order of time, numbered from 1.
   *
   * @param nowMs {@link Long#MAX_VALUE} when the story is over, and no line can grow
   */
  Map<Integer, StoryReport.Line> report(long nowMs) {
    Map<Integer, StoryReport.Line> told = new TreeMap<>();
    for (Line line : lines.stream().sorted(Comparator.comparingLong(Line::atMs)).toList()) {
      Optional<Boolean> growing = nowMs < line.growsUntilMs ? Optional.of(true) : Optional.empty();
      told.put(
          told.size() + 1, new StoryReport.Line(afterMs(line), line.level, line.text, growing));
    }
    return told;
  }
}
