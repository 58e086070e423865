package io.gofka.coordinator.share.partition;

import io.gofka.common.Backoff;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.deadletter.WriteDeadLetters;
import io.gofka.coordinator.share.partition.message.MeasureShares.Event;
import java.util.List;

/**
 * Has the dead letters of one share partition written, one request at a time, and tries again until
 * that succeeds. A record is archived only afterwards, so a failure in between writes it twice.
 */
final class DeadLettersShell {
  private static final int FIRST_PAUSE_MS = 100;
  private static final int MAX_PAUSE_MS = 5_000;

  private final BrokerShell broker;
  private final SharePartitionShell owner;
  private final LoadedPartitionShell partition;
  private final Backoff backoff = Backoff.withoutJitter(FIRST_PAUSE_MS, MAX_PAUSE_MS);
  private boolean busy;

  DeadLettersShell(BrokerShell broker, SharePartitionShell owner, LoadedPartitionShell partition) {
    this.broker = broker;
    this.owner = owner;
    this.partition = partition;
  }

  void maybeWrite() {
    List<Run> due = busy || partition.isClosed() ? List.of() : partition.core().deadLetters();
    if (due.isEmpty()) {
      return;
    }
    busy = true;
    var request =
        new WriteDeadLetters(
            owner.key().groupId(),
            owner.partition(),
            owner.leaderEpoch(),
            owner.rules().deadLetterTopic(),
            owner.rules().copiesDeadLetters(),
            due.stream().map(DeadLettersShell::offsets).toList());
    broker
        .request(ShareAddresses.DEAD_LETTERS_WRITE, request)
        .onComplete(
            endOffset -> onWritten(due, endOffset),
            logged -> broker.after(backoff.nextMs(), this::tryAgain));
  }

  private static WriteDeadLetters.Offsets offsets(Run run) {
    return new WriteDeadLetters.Offsets(
        run.firstOffset(), run.endOffset(), run.deliveryCount(), run.rejected());
  }

  private void onWritten(List<Run> asked, long endOffset) {
    busy = false;
    backoff.reset();
    for (Run run : asked) {
      long written = Math.min(run.endOffset(), endOffset) - run.firstOffset();
      broker.counts().add(Event.DEAD_LETTER_WRITTEN, Math.max(0, written));
    }
    partition.change(core -> core.onDeadLettersWritten(asked, endOffset));
    maybeWrite();
  }

  /** By way of a write of the state, which ends the attempts if the group has been deleted. */
  private void tryAgain() {
    busy = false;
    partition.checkStateIfOlder(0);
  }
}
