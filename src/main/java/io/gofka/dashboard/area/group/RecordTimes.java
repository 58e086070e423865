package io.gofka.dashboard.area.group;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.report.RecordTime;
import io.gofka.dashboard.report.RecordTime.Place;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** Asks leaders when records were written: each leader one question at a time, and seldom. */
final class RecordTimes {
  /** In one question. */
  static final int MAX_RECORDS = 50;

  static final long PAUSE_MS = 500;
  private static final long PAUSE_AFTER_FAILURE_MS = 10_000;

  /** From a polled cluster, a whole batch comes over the network for each record. */
  private static final long PAUSE_PER_FETCHED_MS = 100;

  private final Cluster cluster;
  private final Map<String, Set<GroupPosition>> wanted = new HashMap<>();
  private final Map<String, Set<GroupPosition>> urgent = new HashMap<>();
  private final Set<String> busy = new HashSet<>();
  private final Map<String, Long> notBeforeMs = new HashMap<>();

  private record Question(GroupPosition position, long offset) {
    Place place() {
      return new Place(position.partition(), offset);
    }
  }

  RecordTimes(Cluster cluster) {
    this.cluster = cluster;
  }

  /** The time of the record that waits for this position is not known. */
  void want(String leader, GroupPosition position) {
    wanted.computeIfAbsent(leader, another -> new LinkedHashSet<>()).add(position);
  }

  /** The same, but it is asked for before the others, which take minutes when there are many. */
  void wantFirst(String leader, GroupPosition position) {
    want(leader, position);
    urgent.computeIfAbsent(leader, another -> new LinkedHashSet<>()).add(position);
  }

  /** Whether something is left to ask for. */
  boolean isWanted() {
    return !wanted.isEmpty();
  }

  /** Whether {@link #ask} may send a question now. */
  boolean isDue() {
    long nowMs = cluster.nowMs();
    return wanted.keySet().stream().anyMatch(leader -> mayAsk(leader, nowMs));
  }

  private boolean mayAsk(String leader, long nowMs) {
    return !busy.contains(leader) && nowMs >= notBeforeMs.getOrDefault(leader, 0L);
  }

  /** Sends what is due; completes when that is answered. */
  Future<?> ask() {
    List<Future<?>> asked = new ArrayList<>();
    long nowMs = cluster.nowMs();
    for (String leader : List.copyOf(wanted.keySet())) {
      if (mayAsk(leader, nowMs)) {
        List<Question> questions = new ArrayList<>();
        take(urgent.getOrDefault(leader, Set.of()), questions);
        take(wanted.get(leader), questions);
        if (!questions.isEmpty()) {
          asked.add(ask(leader, questions));
        }
      }
    }
    wanted.values().removeIf(Set::isEmpty);
    urgent.values().removeIf(Set::isEmpty);
    return Future.join(asked);
  }

  private static void take(Set<GroupPosition> positions, List<Question> questions) {
    Iterator<GroupPosition> waiting = positions.iterator();
    while (waiting.hasNext() && questions.size() < MAX_RECORDS) {
      GroupPosition position = waiting.next();
      waiting.remove();
      if (position.mustAsk()) {
        questions.add(new Question(position, position.waiting()));
      }
    }
  }

  private Future<?> ask(String leader, List<Question> questions) {
    busy.add(leader);
    List<Place> records = questions.stream().map(Question::place).distinct().toList();
    return RecordTime.ask(cluster, leader, records)
        .onComplete(
            answer -> {
              long fetched = cluster.gap(Gap.Part.INTERNALS).isPresent() ? records.size() : 0;
              pause(leader, PAUSE_MS + fetched * PAUSE_PER_FETCHED_MS);
              questions.forEach(question -> answer(question, answer));
            },
            refused -> pause(leader, PAUSE_AFTER_FAILURE_MS)); // It may be gone; others take over.
  }

  private void pause(String leader, long pauseMs) {
    busy.remove(leader);
    notBeforeMs.put(leader, cluster.nowMs() + pauseMs);
  }

  private void answer(Question question, Map<Place, RecordTime> answer) {
    RecordTime found = answer.get(question.place());
    if (found != null) { // Otherwise it doesn't lead the partition any more.
      question.position.onAnswer(
          question.offset,
          found.offset(),
          found.at().map(OptionalLong::of).orElse(OptionalLong.empty()),
          cluster.nowMs());
    }
  }
}
