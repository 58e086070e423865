package io.gofka.coordinator.schema;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.runtime.StateMachine;
import io.gofka.coordinator.runtime.Step;
import io.gofka.coordinator.schema.SchemaAddresses.Entry;
import io.gofka.coordinator.schema.SchemaAddresses.Exchange;
import java.util.List;
import java.util.UUID;

/**
 * The one writer of {@code _schemas}, for one leader epoch. It appends one change at a time, at the
 * offset where it was decided or not at all. It keeps no schemas: clients may write to the topic
 * too, so only the log knows where it ends.
 */
final class SchemaWriter implements StateMachine<Entry> {
  /** How long a change that was overtaken has priority, so that no broker's changes starve. */
  private static final int PRIORITY_MS = 250;

  private final UUID topicId;
  private final int leaderEpoch;
  private boolean appending;
  private int mostTries;
  private long priorityEndMs = Long.MIN_VALUE;

  SchemaWriter(UUID topicId, int leaderEpoch) {
    this.topicId = topicId;
    this.leaderEpoch = leaderEpoch;
  }

  @Override
  public void replay(Entry entry) {}

  void on(Step<Entry> step, long requestId, Exchange asked) {
    if (!asked.topicId().equals(topicId)) {
      throw new ApiException(ErrorCode.NOT_COORDINATOR, "the topic was deleted and created again");
    }
    // After an unclean election, the log may have the same length and other records.
    if (asked.entries().isEmpty() || asked.leaderEpoch() != leaderEpoch) {
      step.answer(requestId, leaderEpoch);
    } else if (appending || (step.nowMs() < priorityEndMs && asked.tries() < mostTries)) {
      onOvertaken(step, requestId, asked);
    } else {
      append(step, requestId, asked);
    }
  }

  private void append(Step<Entry> step, long requestId, Exchange asked) {
    appending = true;
    step.appendAt(
        asked.offset(),
        asked.entries(),
        new Step.Outcome<>() {
          @Override
          public void committed(Step<Entry> later) {
            appending = false;
            mostTries = asked.tries() >= mostTries ? 0 : mostTries;
            later.answer(requestId, leaderEpoch);
          }

          @Override
          public void refused(Step<Entry> later, ErrorCode error) {
            appending = false;
            if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
              onOvertaken(later, requestId, asked);
            } else {
              String why =
                  error == ErrorCode.COORDINATOR_NOT_AVAILABLE
                      ? "too few of its replicas are in sync"
                      : "its log refuses the records: " + error;
              later.refuse(requestId, new ApiException(error, why));
            }
          }
        });
  }

  private void onOvertaken(Step<Entry> step, long requestId, Exchange asked) {
    if (step.nowMs() >= priorityEndMs || asked.tries() >= mostTries) {
      mostTries = asked.tries();
      priorityEndMs = step.nowMs() + PRIORITY_MS;
    }
    // Behind the append that is under way, so that the sender reads it and can decide again.
    step.commit(requestId, List.of(), leaderEpoch);
  }
}
