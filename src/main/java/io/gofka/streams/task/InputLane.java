package io.gofka.streams.task;

import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Times;
import io.gofka.streams.topology.JoinPlan;
import io.gofka.streams.topology.Node;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.IntStream;

/** The records of an input, in the order of their offsets. */
class InputLane extends Lane {
  private static final int MAX_SIGHTINGS = 256;

  /** The records below an offset existed at that time. */
  private record Sighting(long endOffset, Now at) {}

  final Input<?, ?> input;
  final TaskContext task;
  final StepRunner steps;

  /** Only for a repartition topic that is awaited. */
  final Senders senders;

  private final boolean isLookup;
  private final Backlog.Progress progress = new Backlog.Progress();
  private final Deque<Sighting> sightings = new ArrayDeque<>();

  InputLane(Input<?, ?> input, Node reader, TaskContext task, StepRunner steps) {
    JoinPlan plan = task.layout().topology().joins();
    this.input = input;
    this.task = task;
    this.steps = steps;
    this.isLookup = plan.isLookup(new JoinPlan.Read(reader));
    this.senders =
        plan.isAwaited(reader)
            ? new Senders(task.layout().senders(reader.source().orElseThrow()))
            : null;
  }

  @Override
  Step look() {
    Input<?, ?>.Head head = input.head(steps);
    next = head == null ? null : Place.of(isLookup ? Times.NONE : head.timestampMs(), firstSeen());
    return null;
  }

  /** When the first unread record was known to exist. */
  final Now firstSeen() {
    if (sightings.isEmpty() || sightings.peekLast().endOffset() < input.knownEndOffset()) {
      if (sightings.size() == MAX_SIGHTINGS) {
        sightings.removeLast();
      }
      sightings.addLast(new Sighting(input.knownEndOffset(), task.now()));
    }
    while (sightings.peekFirst().endOffset() <= input.position()) {
      sightings.removeFirst();
    }
    return sightings.peekFirst().at();
  }

  @Override
  Step choose() {
    return input.head(steps);
  }

  @Override
  Datum<?> key() {
    return input.head(steps).key();
  }

  @Override
  boolean hasBacklog() {
    return input.position() < input.knownEndOffset();
  }

  @Override
  boolean mayGetEarlier(Lane waiting) {
    for (int sender = 0; senders != null && sender < senders.count(); sender++) {
      if (mayGetEarlierFrom(sender, waiting)) {
        return true;
      }
    }
    return false;
  }

  @Override
  long doneAtMs() {
    if (senders == null) {
      return progress.onCheck(input.position(), input.lastFetch());
    }
    return IntStream.range(0, senders.count()).mapToLong(this::doneAtMs).min().orElseThrow();
  }

  long doneAtMs(int sender) {
    return senders.caughtUpAtMs(sender, input.position());
  }

  boolean mayGetEarlierFrom(int sender, Lane waiting) {
    return !senders.hasCaughtUp(sender, waiting.next.sinceMs(), input.position());
  }
}
