package io.gofka.streams.task;

import io.gofka.streams.topology.Node;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Optional;

/** What the owner of a task has to do for it. */
public sealed interface TaskEffect {
  /** A line for the log. Comes at most once a minute for each subject and task. */
  record Warning(Subject subject, String text, Optional<Throwable> cause) implements TaskEffect {}

  enum Subject {
    LATE,
    LATE_BY_CLOCK,
    AHEAD,
    MANY_WAITING,
    CANNOT_WAIT,
    TRIED_AGAIN,
    GIVEN_UP
  }

  /** {@code send} has named a topic whose shape isn't known. The task waits until it is. */
  record TopicNeeded(String topic) implements TaskEffect {}

  /** A record waits until the {@link KeySample} has been brought up to date. */
  record SampleNeeded() implements TaskEffect {}

  /**
   * A join needs {@link Task#onBacklog}.
   *
   * @param isUrgent a record waits for it
   */
  record BacklogNeeded(boolean isUrgent) implements TaskEffect {}

  /**
   * An input has a header of an application that writes it. The owner notes a new writer before the
   * task seals its next batch, and adds it to the next {@link InputBounds}.
   */
  record HeaderRead(String topic, TimeHeader header) implements TaskEffect {}

  /**
   * All results before these times are committed.
   *
   * @param times by output
   * @param isByCommit false if the times have risen without a transaction
   */
  record TimeReached(Map<String, OutputTime> times, boolean isByCommit) implements TaskEffect {}

  /**
   * The policy is {@code stop()}. The task does no more steps; what it has done can be committed.
   */
  record Stopped(String problem, Throwable cause) implements TaskEffect {}

  /** A call of {@code mapAsync}, to be made within its {@link CallLimits}. */
  final class Call implements TaskEffect {
    private final Node node;
    final CallQueue.Entry entry;

    Call(Node node, CallQueue.Entry entry) {
      this.node = node;
      this.entry = entry;
    }

    Node node() {
      return node;
    }

    /** Subscribing calls the user's function. Hand the outcome to {@link Task#onAnswer}. */
    public Uni<Object> uni() {
      return Uni.createFrom().deferred(entry::call);
    }
  }
}
