package io.gofka.client.consume.order;

import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;

/** A record from the moment it is taken from the fetcher until it is done. */
public final class PendingRecord {
  private static final long NEVER = Long.MIN_VALUE;

  final PartitionStay stay;
  final long offset;
  final long takenAtMs;

  /** Null once it is done, so that records ahead of a slow one don't fill the memory. */
  private StoredRecord stored;

  /** The records before and behind which it is handled. */
  Lane lane;

  /** Failed tries. */
  int failures;

  /** Those of them that its policy doesn't count, because a codec could not work. */
  int outages;

  /** How often its dead letter was refused for its size. */
  int tooLargeLetters;

  /** Between its last failure and the next try. */
  long pauseMs;

  /** The list that it was part of has failed: it is handled without others. */
  boolean alone;

  /** The last failure, when it isn't tried again but becomes a dead letter. */
  Throwable givenUpFor;

  /** A handler has it now. */
  boolean isRunning;

  /** After an abort, it is done without a handler: the policy has skipped it. */
  boolean isSkipped;

  /** After an abort, or a pause of its partition, it doesn't start before this time. */
  long replayAtMs = NEVER;

  /** The pause before its next try, when that begins with the end of an abort. */
  long pauseAfterRewindMs;

  /** It has come again after that, and its lane hasn't waited for {@link #replayAtMs} yet. */
  boolean restsFirst;

  private long startedAtMs = NEVER;

  PendingRecord(PartitionStay stay, StoredRecord stored, long nowMs) {
    this.stay = stay;
    this.offset = stored.offset();
    this.stored = stored;
    this.takenAtMs = nowMs;
  }

  public StoredRecord stored() {
    return stored;
  }

  public TopicPartition partition() {
    return stay.partition;
  }

  public long offset() {
    return offset;
  }

  /** The last failure of a record that becomes a dead letter. */
  public Throwable givenUpFor() {
    return givenUpFor;
  }

  /** It is the same record as one of an aborted transaction, and keeps that one's failures. */
  void continueFrom(PendingRecord earlier) {
    failures = earlier.failures;
    outages = earlier.outages;
    tooLargeLetters = earlier.tooLargeLetters;
    givenUpFor = earlier.givenUpFor;
    isSkipped = earlier.isSkipped;
    replayAtMs = Math.max(earlier.replayAtMs, takenAtMs);
    startedAtMs = earlier.startedAtMs;
    alone = true;
    restsFirst = true;
  }

  boolean isDone() {
    return stored == null;
  }

  void onDone() {
    stored = null;
  }

  /** It is given to a handler, maybe not for the first time. */
  void onStarted(long nowMs) {
    isRunning = true;
    if (startedAtMs == NEVER) {
      startedAtMs = nowMs;
    }
  }

  /** It waits again, because it has failed, or because no handler came to it. */
  void onGivenBack() {
    if (failures == 0 && !alone) {
      startedAtMs = NEVER;
    }
  }

  boolean isStarted() {
    return startedAtMs != NEVER;
  }

  /** It is part of a list that waits for more records. */
  boolean isGathered() {
    return lane.holder != null && !lane.holder.started;
  }

  /** Since when it has been handled, or since when it has waited for that. */
  public long openSinceMs() {
    return startedAtMs == NEVER ? takenAtMs : startedAtMs;
  }

  int sizeBytes() {
    return length(stored.key()) + length(stored.value());
  }

  private static int length(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }
}
