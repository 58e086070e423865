package io.gofka.streams.instance;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.status.StatusRecords;
import io.gofka.streams.task.Doubt;
import io.gofka.streams.topology.Topology;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The {@link Doubt}s that were stored when the instance started, and those that it has raised
 * since. They stay in {@code APP.streams} until an instance finds them answered.
 */
final class Doubts {
  private static final long REPEAT_EVERY_MS = 60_000;

  private final Topology topology;
  private final Scope scope;
  private final ClusterAccess access;
  private final Warnings warnings;
  private final StatusRecords records;
  private final Map<Doubt.Subject, Doubt> open = new LinkedHashMap<>();

  /** By this instance's version or settings. */
  private final List<Doubt.Subject> answered = new ArrayList<>();

  /** In the order of the changes, which a repeated request must not overtake. */
  private final List<EncodedRecord> unstored = new ArrayList<>();

  private volatile List<String> texts = List.of();
  private boolean isLenient;

  Doubts(Topology topology, Scope scope, ClusterAccess access, Warnings warnings) {
    this.topology = topology;
    this.scope = scope;
    this.access = access;
    this.warnings = warnings;
    this.records = new StatusRecords(topology.name());
  }

  /** Before all other calls. */
  void begin(boolean isLenientApplication, List<Doubt> stored) {
    isLenient = isLenientApplication && !topology.isStrict();
    stored.forEach(doubt -> open.put(doubt.subject(), doubt));
  }

  /** Whether the instance goes on in doubt. Otherwise it stops or waits. */
  boolean isLenient() {
    return isLenient;
  }

  /**
   * The instance may run. Deletes the stored doubts that its version or its settings answer.
   *
   * @param unreadTopics those of other versions that still have records
   */
  void onStarted(List<String> unreadTopics) {
    for (Doubt doubt : List.copyOf(open.values())) {
      if (applies(doubt.subject(), unreadTopics)) {
        warnings.warnNow(doubt.text());
      } else {
        answered.add(doubt.subject());
        withdraw(doubt.subject());
      }
    }
    showTexts();
    if (isLenient || !answered.isEmpty() || !open.isEmpty()) {
      scope.every(REPEAT_EVERY_MS, this::repeat);
    }
  }

  /**
   * Instances with and without an answer overwrite each other while they run together. The view of
   * the instances that stay must be stored last.
   */
  private void repeat() {
    if (areStored()) {
      long timestampMs = scope.now().timestampMs();
      answered.forEach(subject -> store(records.answered(subject, timestampMs)));
      open.values().stream()
          // Only the instances that follow the writer see a new right.
          .filter(doubt -> doubt.subject().kind() != Doubt.Kind.WRITER_UNREADABLE)
          .forEach(doubt -> store(records.doubt(doubt, timestampMs)));
    }
  }

  private boolean applies(Doubt.Subject subject, List<String> unreadTopics) {
    List<String> names = subject.names();
    return switch (subject.kind()) {
      case MISPLACED_KEYS ->
          !topology.trustsAll(names)
              && topology.placement().meetings().stream()
                  .anyMatch(each -> each.topics().containsAll(names));
      case WRITER_BEHIND_ITS_RECORDS, WRITER_UNREADABLE ->
          !topology.isStrict()
              && names.size() == 2
              && topology.inputsWithTime().contains(names.get(0))
              && !topology.time().ignoredWriters().contains(names.get(1));
      case LEFT_RECORDS -> names.stream().anyMatch(unreadTopics::contains);
      case JOIN_LIMIT -> true; // Each layout raises or withdraws it.
    };
  }

  boolean has(Doubt.Subject subject) {
    return isLenient && open.containsKey(subject);
  }

  void raise(Doubt doubt) {
    if (open.putIfAbsent(doubt.subject(), doubt) == null) {
      answered.remove(doubt.subject());
      warnings.warnNow(doubt.text());
      store(records.doubt(doubt, scope.now().timestampMs()));
    }
  }

  void withdraw(Doubt.Subject subject) {
    if (open.remove(subject) != null) {
      store(records.answered(subject, scope.now().timestampMs()));
    }
  }

  private void store(EncodedRecord change) {
    showTexts();
    unstored.add(change);
    if (unstored.size() == 1) {
      storeNext();
    }
  }

  private void storeNext() {
    List<EncodedRecord> next = List.of(unstored.get(0));
    scope.ask(
        () -> access.send(next),
        sent -> {
          unstored.remove(0);
          if (!unstored.isEmpty()) {
            storeNext();
          }
        });
  }

  /** Until then nothing may be committed: a task's next owner might not find the doubt again. */
  boolean areStored() {
    return unstored.isEmpty();
  }

  private void showTexts() {
    texts = open.values().stream().map(Doubt::text).toList();
  }

  /** From any thread. */
  List<String> texts() {
    return texts;
  }
}
