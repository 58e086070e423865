package io.gofka.cli.record;

import io.gofka.client.GofkaException;
import io.gofka.client.NewRecord;
import io.gofka.client.Sender;
import io.gofka.client.value.RecordToSend;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * Sends the records of an input side by side, and counts what has become of them. Only a record
 * that the brokers have acknowledged counts as sent.
 */
final class SendRun {
  private static final int MAX_BYTES_UNDERWAY = 32 << 20;

  /** Allows 8,192 small records at most. Each garbage collection copies all that are underway. */
  private static final int RECORD_OVERHEAD_BYTES = 4_096;

  private static final String TIMESTAMP_REPLACED =
      "the broker has replaced the timestamp with its own time; to keep timestamps, set the"
          + " topic's message.timestamp.type to CreateTime";

  /** Is told of each line that wasn't sent. */
  @FunctionalInterface
  interface Complaints {
    void add(String place, Throwable cause);
  }

  private final Sender sender;
  private final BiConsumer<String, String> warnings;
  private final Complaints complaints;
  private final Semaphore room = new Semaphore(MAX_BYTES_UNDERWAY, true);
  private final AtomicLong open = new AtomicLong();
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private volatile boolean broken;

  /**
   * @param warnings is told of a place and what has happened to its record, on any thread
   */
  SendRun(Sender sender, Complaints complaints, BiConsumer<String, String> warnings) {
    this.warnings = warnings;
    this.sender = sender;
    this.complaints = complaints;
  }

  /** Waits for room, but not for the answer. */
  void send(String place, int bytes, NewRecord record) throws InterruptedException {
    int needed = Math.min(MAX_BYTES_UNDERWAY, bytes + RECORD_OVERHEAD_BYTES);
    room.acquire(needed);
    open.incrementAndGet();
    sender
        .send(record)
        .subscribe()
        .with(
            done -> {
              if (record instanceof RecordToSend<?, ?> given
                  && given.hasOtherTimestamp(done.timestamp())) {
                warnings.accept(place, TIMESTAMP_REPLACED);
              }
              sent.incrementAndGet();
              open.decrementAndGet();
              room.release(needed);
            },
            failure -> {
              if (failure instanceof GofkaException.Unavailable away && away.outcomeUnknown()) {
                complain(place, failure);
              } else {
                fail(place, failure);
                open.decrementAndGet();
              }
              room.release(needed);
            });
  }

  /** Counts a line of which no record could be made, or that was refused. */
  void fail(String place, Throwable cause) {
    failed.incrementAndGet();
    complain(place, cause);
  }

  private void complain(String place, Throwable cause) {
    boolean away = cause instanceof GofkaException.Unavailable;
    // While the cluster is away, each line fails for the same reason: one complaint is enough.
    if (!away || !broken) {
      complaints.add(place, cause);
    }
    broken |= away;
  }

  /** Whether the cluster doesn't take records any more, so that going on makes no sense. */
  boolean isBroken() {
    return broken;
  }

  /**
   * Waits for all answers. Nothing can be sent afterwards: a thread that tries it waits for ever.
   *
   * @return whether they have all come
   */
  boolean awaitAnswers(long waitMs) throws InterruptedException {
    return room.tryAcquire(MAX_BYTES_UNDERWAY, waitMs, TimeUnit.MILLISECONDS);
  }

  long sent() {
    return sent.get();
  }

  long failed() {
    return failed.get();
  }

  /** Records that may have been stored: their answers are due, or were lost. */
  long open() {
    return open.get();
  }
}
