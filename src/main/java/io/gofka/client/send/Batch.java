package io.gofka.client.send;

import io.gofka.client.connection.UserContext;
import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Records of one partition that are stored together or not at all. */
final class Batch {
  /** Limits how much earlier than the first record of a batch the last one expires. */
  private static final int MAX_OPEN_MS = 1_000;

  private final PartitionQueue queue;
  private final List<QueuedRecord> records = new ArrayList<>();
  private final long createdMs;
  private int sizeInBytes = RecordBatch.HEADER_BYTES;
  private long heldBytes;
  private long lastStartedMs;
  private UserContext context; // Null if the records have different contexts.
  private boolean closed;

  private long producerId = RecordBatch.NO_PRODUCER_ID;
  private short producerEpoch = RecordBatch.NO_PRODUCER_EPOCH;
  private int baseSequence = RecordBatch.NO_SEQUENCE;

  private int attempts;
  private long sentMs;
  private boolean inFlight;
  private boolean maybeStored;
  private boolean undecidable;
  private boolean leavesGap;
  private boolean stored;
  private boolean outOfSequence;
  private boolean abandoned;

  Batch(PartitionQueue queue, long createdMs) {
    this.queue = queue;
    this.createdMs = createdMs;
  }

  PartitionQueue queue() {
    return queue;
  }

  List<QueuedRecord> records() {
    return Collections.unmodifiableList(records);
  }

  int count() {
    return records.size();
  }

  /** Before compression. */
  int sizeInBytes() {
    return sizeInBytes;
  }

  /** A size that it never exceeds before compression, whatever its timestamps and headers are. */
  int maxSizeInBytes() {
    return QueuedRecord.maxSizeInBytes(count(), sizeInBytes);
  }

  /** What its records take in the buffer. */
  long heldBytes() {
    return heldBytes;
  }

  /** The context on which all its records are answered; empty if they have different contexts. */
  Optional<UserContext> commonContext() {
    return Optional.ofNullable(context);
  }

  /** When its first record came into it. */
  long createdMs() {
    return createdMs;
  }

  /** When the time for the delivery of its first record began. */
  long startedMs() {
    return records.get(0).startedMs();
  }

  /** Whether it may grow by this record. A batch takes any first record. */
  boolean takes(QueuedRecord record, int maxBytes, long nowMs) {
    return !closed
        && (records.isEmpty() || sizeInBytes + record.sizeInBytes() <= maxBytes)
        && nowMs - createdMs <= MAX_OPEN_MS;
  }

  void add(QueuedRecord record) {
    addContext(record.context());
    records.add(record);
    sizeInBytes += record.sizeInBytes();
    heldBytes += record.heldBytes();
    lastStartedMs = record.startedMs();
  }

  private void addContext(UserContext added) {
    if (records.isEmpty()) {
      context = added;
    } else if (!Objects.equals(context, added)) {
      context = null;
    }
  }

  /** Whether it may grow by all records of the batch that follows it. */
  boolean takesAll(Batch next, long maxBytes) {
    return !closed
        && !next.closed
        && (long) sizeInBytes + next.sizeInBytes - RecordBatch.HEADER_BYTES <= maxBytes
        && count() + next.count() <= MergeLimit.MAX_RECORDS
        && next.lastStartedMs - startedMs() <= MAX_OPEN_MS;
  }

  void addAll(Batch next) {
    addContext(next.context);
    records.addAll(next.records);
    heldBytes += next.heldBytes;
    lastStartedMs = next.lastStartedMs;
    sizeInBytes += next.sizeInBytes - RecordBatch.HEADER_BYTES;
  }

  /** A batch that was sent once never grows, because the broker may know it. */
  boolean isClosed() {
    return closed;
  }

  /** Sequence numbers stay the same when it is sent again, so that the broker finds duplicates. */
  void number(long id, short epoch, int sequence) {
    producerId = id;
    producerEpoch = epoch;
    baseSequence = sequence;
    closed = true;
  }

  /** It gets new numbers before it is sent again. */
  void forgetNumbers() {
    baseSequence = RecordBatch.NO_SEQUENCE;
    leavesGap = false;
  }

  boolean isNumbered() {
    return baseSequence != RecordBatch.NO_SEQUENCE;
  }

  long producerId() {
    return producerId;
  }

  short producerEpoch() {
    return producerEpoch;
  }

  int baseSequence() {
    return baseSequence;
  }

  /** Whether it has left more than once. */
  boolean isRetried() {
    return attempts > 1;
  }

  /** When its last attempt began. */
  long sentMs() {
    return sentMs;
  }

  void leave(long nowMs) {
    sentMs = nowMs;
    attempts++;
    inFlight = true;
    outOfSequence = false;
  }

  /** The broker has refused it, or there is no answer. */
  void comeBack() {
    inFlight = false;
  }

  boolean isInFlight() {
    return inFlight;
  }

  /** It was sent, and nobody knows whether it was stored. */
  void markMaybeStored() {
    maybeStored = true;
  }

  boolean isMaybeStored() {
    return maybeStored;
  }

  /** If it may be stored, the broker's refusal of its numbers no longer proves the opposite. */
  void markUndecidable() {
    undecidable = maybeStored;
  }

  boolean isUndecidable() {
    return undecidable;
  }

  /** The broker can't have stored an earlier attempt. */
  void markNotStored() {
    maybeStored = false;
    undecidable = false;
  }

  /** Whether it has lost records since the batches behind it got their numbers. */
  boolean leavesGap() {
    return leavesGap;
  }

  /** One behind it was stored, so it is, too, unless it was refused. */
  void markStoredIfSent() {
    stored = maybeStored && !inFlight;
  }

  /** Whether it is stored for certain, though there is no answer with its offset. */
  boolean isStored() {
    return stored;
  }

  /** The broker expects other sequence numbers. */
  void markOutOfSequence() {
    outOfSequence = true;
  }

  boolean isOutOfSequence() {
    return outOfSequence;
  }

  /** Its time is over: senders have their answer, and it isn't sent again. */
  void abandon() {
    abandoned = true;
  }

  boolean isAbandoned() {
    return abandoned;
  }

  /** 0 follows after 2³¹-1. */
  static int sequenceAfter(int sequence, int records) {
    return (sequence + records) & Integer.MAX_VALUE;
  }

  /** Two batches instead of one that is too large. */
  List<Batch> halves() {
    int first = 1;
    int bytes = records.get(0).sizeInBytes();
    while (first < records.size() - 1 && bytes < sizeInBytes / 2) {
      bytes += records.get(first++).sizeInBytes();
    }
    Batch second = with(records.subList(first, records.size()));
    second.baseSequence = sequenceAfter(baseSequence, first);
    return List.of(with(records.subList(0, first)), second);
  }

  /** The same batch without its refused records. */
  Batch shortenedTo(List<QueuedRecord> rest) {
    Batch shortened = with(rest);
    shortened.leavesGap = true;
    return shortened;
  }

  private Batch with(List<QueuedRecord> some) {
    Batch part = new Batch(queue, createdMs);
    some.forEach(part::add);
    part.number(producerId, producerEpoch, baseSequence);
    part.maybeStored = maybeStored;
    part.abandoned = abandoned;
    return part;
  }
}
