package io.gofka.tools.streams;

import io.gofka.common.Words;
import io.gofka.streams.StreamsStatus.Phase;
import io.gofka.streams.status.AppVersion;
import io.gofka.streams.status.InstanceReport;
import io.gofka.streams.topology.Graph;
import io.gofka.tools.streams.Summary.TaskRow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The task that keeps windows from closing and timers from firing. Behind a repartition topic, time
 * is that of the slowest sender, so a task that only waits for its senders is never named.
 *
 * @param alsoFor the subtopologies that wait for it, through repartition topics
 */
public record TimeHolder(TaskRow task, Cause cause, List<String> alsoFor) {
  /** A running task that is less behind holds nothing back that anybody would notice. */
  private static final long NOTICED_MS = 2_000;

  /** Marks and transaction markers have offsets, too. */
  private static final long NOTICED_LAG = 50;

  /** Why a task's time doesn't go on. */
  public enum Cause {
    UNASSIGNED("no instance runs it"),
    STUCK("it is stuck"),
    PAUSED("its instance is paused"),
    RESTORING("it is restoring its state"),
    LAG("it is behind its input"),
    NO_RECORD("an input has had no record yet"),
    QUIET("its input has no newer record");

    private final String text;

    Cause(String text) {
      this.text = text;
    }

    /** First what stands still, then what ends by itself, then what only follows its input. */
    private int rank() {
      return switch (this) {
        case UNASSIGNED, STUCK, PAUSED -> 0;
        case RESTORING -> 1;
        case LAG, NO_RECORD, QUIET -> 2;
      };
    }
  }

  /** A subtopology in which time counts. */
  private static final class Part {
    final String name;
    final Set<Part> senders = new LinkedHashSet<>();
    final Set<Part> receivers = new LinkedHashSet<>();
    final List<TaskRow> tasks = new ArrayList<>();
    boolean readsUserTopic;
    double perSecond;
    long mostBehindMs;

    Part(String name) {
      this.name = name;
    }
  }

  /** Such as {@code orders-2 holds time back, also for by-customer: it is stuck}. */
  public String sentence() {
    return task.id()
        + " holds time back"
        + (alsoFor.isEmpty() ? "" : ", also for " + Words.plainList(alsoFor, 3))
        + ": "
        + waiting().orElse(cause.text);
  }

  private Optional<String> waiting() {
    return task.report()
        .filter(any -> cause == Cause.QUIET || cause == Cause.NO_RECORD)
        .flatMap(InstanceReport.Task::waiting);
  }

  /** By the rank of the cause, then by the oldest time, then the first in the graph. */
  static Optional<TimeHolder> find(
      AppVersion version, List<TaskRow> tasks, Map<Integer, InstanceReport.Operator> operators) {
    Map<String, Part> parts = timedParts(version, operators);
    for (TaskRow task : tasks) {
      Part part = parts.get(task.id().subtopology());
      if (part != null && !task.is(Phase.STANDBY)) {
        part.tasks.add(task);
        part.mostBehindMs = Math.max(part.mostBehindMs, behindMs(task));
      }
    }
    List<TimeHolder> candidates = new ArrayList<>();
    for (Part part :
        parts.values().stream()
            .sorted(Comparator.comparing(each -> !each.senders.isEmpty()))
            .toList()) {
      long sendersMs =
          part.senders.stream().mapToLong(sender -> sender.mostBehindMs).max().orElse(-1);
      for (TaskRow task : part.tasks) {
        cause(task, part, sendersMs)
            .ifPresent(cause -> candidates.add(new TimeHolder(task, cause, List.of())));
      }
    }
    return candidates.stream()
        .sorted(
            Comparator.<TimeHolder>comparingInt(each -> each.cause.rank())
                .thenComparingLong(each -> -behindMs(each.task)))
        .findFirst()
        .map(
            first ->
                new TimeHolder(
                    first.task, first.cause, waitingFor(parts.get(first.task.id().subtopology()))));
  }

  /**
   * @param sendersMs how far the slowest task that sends to this one is behind; -1 without any
   */
  private static Optional<Cause> cause(TaskRow task, Part part, long sendersMs) {
    if (task.report().isEmpty()) {
      return Optional.of(Cause.UNASSIGNED);
    }
    if (task.isPaused()) {
      return Optional.of(Cause.PAUSED);
    }
    if (!task.is(Phase.RUNNING)) {
      return Optional.of(task.is(Phase.STUCK) ? Cause.STUCK : Cause.RESTORING);
    }
    // Reports are of different moments, and a grace lies between: half is near enough.
    if (behindMs(task) < NOTICED_MS || sendersMs >= behindMs(task) / 2) {
      return Optional.empty();
    }
    double usualLag = part.perSecond / part.tasks.size() * NOTICED_MS / 1000;
    if (task.report().get().lag() > Math.max(NOTICED_LAG, usualLag)) {
      return Optional.of(Cause.LAG);
    }
    if (!part.readsUserTopic) {
      return Optional.empty(); // It has all that its senders have sent: the rest is their grace.
    }
    return Optional.of(task.behindMs().isEmpty() ? Cause.NO_RECORD : Cause.QUIET);
  }

  private static long behindMs(TaskRow task) {
    return task.behindMs().orElse(Long.MAX_VALUE);
  }

  private static Map<String, Part> timedParts(
      AppVersion version, Map<Integer, InstanceReport.Operator> operators) {
    Set<Integer> timed = new HashSet<>(version.timed());
    Map<String, Part> parts = new LinkedHashMap<>();
    Set<String> internal = new HashSet<>(version.graph().internalTopics());
    Map<String, Part> writers = new HashMap<>();
    // A topic's writer is described before its reader.
    for (Graph.Vertex vertex :
        version.graph().vertices().stream()
            .sorted(Comparator.comparingInt(Graph.Vertex::id))
            .toList()) {
      if (timed.contains(vertex.id())) {
        Part part =
            parts.computeIfAbsent(version.parts().get(vertex.subtopology()).name(), Part::new);
        if (internal.contains(vertex.writes())) {
          writers.put(vertex.writes(), part);
        }
        if (!vertex.reads().isEmpty()) {
          Part sender = writers.get(vertex.reads());
          part.readsUserTopic |= sender == null;
          if (sender != null && !sender.equals(part)) {
            part.senders.add(sender);
            sender.receivers.add(part);
          }
          part.perSecond +=
              operators.containsKey(vertex.id()) ? operators.get(vertex.id()).perSecond() : 0;
        }
      }
    }
    return parts;
  }

  private static List<String> waitingFor(Part first) {
    Set<Part> reached = new LinkedHashSet<>(List.of(first));
    Deque<Part> next = new ArrayDeque<>(reached);
    while (!next.isEmpty()) {
      next.remove().receivers.stream().filter(reached::add).forEach(next::add);
    }
    return reached.stream().skip(1).map(part -> part.name).toList();
  }
}
