package io.gofka.chaos.traffic;

import io.gofka.client.TopicPartition;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out whether the cluster has lost or repeated records. It is told of each record that a
 * producer sends, numbered from 0 by each producer, and of each record that is read, in the order
 * of each partition.
 *
 * <p>An acknowledged record is lost when a later one of its partition was read and it was not, or
 * when its partition ends before it and stays so. It is not lost when it was deleted, or when it is
 * only late. One that was read is lost when the log is truncated before it: the reader then goes
 * back, or the partition ends too early and stays so. A lost record that is read after all is no
 * longer counted.
 *
 * <p>The memory that it needs grows with the records that were sent and not read yet: whoever sends
 * has to wait while {@link #isFull()}.
 */
final class Checker {
  /** Records that may be on their way at a time. */
  static final int MOST_UNREAD = 50_000;

  /**
   * After a failure, the new leader may tell an end that is too low, until its followers have
   * answered. That can't last so long.
   */
  static final long SHORT_MS = 15_000;

  private static final long NOT_ACKED = -2;
  private static final long UNKNOWN = -1;
  private static final long NOT_READ = -1;

  /** A record on its way. */
  private static final class Sent {
    private final String producer;
    private final String topic;
    private final long sentAtMs;
    private TopicPartition partition;
    private long offset = NOT_ACKED;
    private long ackedAtMs;
    private long beyondEndSinceMs = -1;

    /** Where it was read while its acknowledgement is on its way. */
    private long readAt = NOT_READ;

    Sent(String producer, String topic, long sentAtMs) {
      this.producer = producer;
      this.topic = topic;
      this.sentAtMs = sentAtMs;
    }
  }

  /** How far a partition was read. */
  private static final class Read {
    private final TopicPartition partition;
    private long nextOffset;

    /** The same for the present reader, which may have begun earlier. */
    private long position;

    private Map<String, Long> lastNumbers = new HashMap<>();
    private boolean moved;
    private long beyondEndSinceMs = -1;

    Read(TopicPartition partition) {
      this.partition = partition;
    }
  }

  private final Map<String, Map<Long, Sent>> producers = new HashMap<>();
  private final Map<TopicPartition, Read> partitions = new HashMap<>();
  private final Latencies latencies = new Latencies();
  private final Findings findings = new Findings();
  private int unread;
  private long acked;
  private long duplicates;

  boolean isFull() {
    return unread >= MOST_UNREAD;
  }

  /**
   * @param sentAtMs the record's own time
   */
  void onSent(String producer, long number, String topic, long sentAtMs) {
    producers
        .computeIfAbsent(producer, name -> new HashMap<>())
        .put(number, new Sent(producer, topic, sentAtMs));
    unread++;
  }

  /**
   * @param offset -1 when the broker has forgotten it
   */
  void onAcked(String producer, long number, TopicPartition partition, long offset, long nowMs) {
    acked++;
    Sent record = find(producer, number);
    if (record == null) {
      return;
    }
    if (record.readAt != NOT_READ) {
      findings.onFound(record.producer, number, record.partition, record.readAt);
      forget(producer, number);
    } else {
      record.partition = partition;
      record.offset = offset;
      record.ackedAtMs = nowMs;
    }
  }

  /** Times from sending to acknowledgement. */
  Latencies latencies() {
    return latencies;
  }

  /** It wasn't acknowledged, and may be stored all the same. */
  void onFailed(String producer, long number) {
    forget(producer, number);
  }

  /** Null when it isn't on its way. */
  private Sent find(String producer, long number) {
    return producers.getOrDefault(producer, Map.of()).get(number);
  }

  private void forget(String producer, long number) {
    if (find(producer, number) != null) {
      producers.get(producer).remove(number);
      unread--;
    }
  }

  /** A new reader of the topic begins, at any offsets. */
  void onReadingBegins(String topic) {
    partitions.values().stream()
        .filter(read -> read.partition.topic().equals(topic))
        .forEach(read -> read.position = 0);
  }

  /** A record was read, perhaps not for the first time. */
  void onRead(String producer, long number, TopicPartition partition, long offset) {
    Read read = partitions.computeIfAbsent(partition, Read::new);
    Sent record = find(producer, number);
    if (!advance(read, offset, record != null && record.readAt == NOT_READ)) {
      return;
    }
    // The records of a producer keep their order in each partition.
    Long last = read.lastNumbers.get(producer);
    if (last != null && number <= last) {
      duplicates++;
      return;
    }
    read.lastNumbers.put(producer, number);
    if (record == null) {
      findings.onUnexpected(producer, number, read.partition, offset);
    } else if (record.offset == NOT_ACKED) {
      record.partition = read.partition;
      record.readAt = offset;
    } else {
      findings.onFound(record.producer, number, read.partition, offset);
      forget(producer, number);
    }
  }

  /** A record of somebody else was read. */
  void onOther(TopicPartition partition, long offset) {
    advance(partitions.computeIfAbsent(partition, Read::new), offset, false);
  }

  /**
   * Whether this is the first time that the record at an offset is read.
   *
   * @param isAwaited such a record at an offset that was read before has replaced another one
   */
  private boolean advance(Read read, long offset, boolean isAwaited) {
    if (offset < read.position || (isAwaited && offset < read.nextOffset)) {
      onTruncated(read, offset);
    }
    read.position = offset + 1;
    read.moved = true;
    boolean isNew = offset >= read.nextOffset;
    read.nextOffset = Math.max(read.nextOffset, offset + 1);
    return isNew;
  }

  private void onTruncated(Read read, long offset) {
    read.nextOffset = Math.min(read.nextOffset, offset);
    read.position = Math.min(read.position, offset);
    read.beyondEndSinceMs = -1;
    read.lastNumbers = findings.onTruncated(read.partition, offset);
    all()
        .filter(record -> record.readAt >= offset && read.partition.equals(record.partition))
        .forEach(record -> record.readAt = NOT_READ);
  }

  /** The time of the oldest record of a topic that was not read yet, or the current time. */
  long readFromMs(String topic, long nowMs) {
    return all()
        .filter(record -> record.topic.equals(topic))
        .mapToLong(record -> record.sentAtMs)
        .min()
        .orElse(nowMs);
  }

  /** Topics with records that were not read yet. */
  Set<String> topics() {
    return all().map(record -> record.topic).collect(Collectors.toSet());
  }

  private Stream<Sent> all() {
    return producers.values().stream().flatMap(records -> records.values().stream());
  }

  /**
   * The partitions with records that should have been read by now, and up to which offset each was
   * read. Ask the cluster for the ranges of these partitions.
   */
  Map<TopicPartition, Long> late(long ackedBeforeMs) {
    Map<TopicPartition, Long> late = new HashMap<>();
    all()
        .filter(record -> record.offset != NOT_ACKED && record.ackedAtMs < ackedBeforeMs)
        .forEach(record -> late.computeIfAbsent(record.partition, this::nextOffset));
    return late;
  }

  /**
   * The partitions in which nothing was read since the last call, and up to which offset. Ask for
   * their ranges too: the reader shows a truncation only with the next record.
   */
  Map<TopicPartition, Long> quiet() {
    Map<TopicPartition, Long> quiet = new HashMap<>();
    for (Read read : partitions.values()) {
      if (read.moved) {
        read.moved = false;
        read.beyondEndSinceMs = -1;
      } else {
        quiet.put(read.partition, read.nextOffset);
      }
    }
    return quiet;
  }

  private long nextOffset(TopicPartition partition) {
    Read read = partitions.get(partition);
    return read == null ? 0 : read.nextOffset;
  }

  /**
   * What a partition contains.
   *
   * @param nextOffset up to which it was read when the question was sent
   * @param start the first offset that exists
   * @param end the offset of the next record
   * @param askedMs when the question was sent
   */
  void onRange(TopicPartition partition, long nextOffset, long start, long end, long askedMs) {
    long passed = Math.min(nextOffset, nextOffset(partition)); // It may have gone back since.
    Optional.ofNullable(partitions.get(partition))
        .ifPresent(read -> checkEnd(read, passed, end, askedMs));
    for (Map<Long, Sent> records : producers.values()) {
      Iterator<Map.Entry<Long, Sent>> each = records.entrySet().iterator();
      while (each.hasNext()) {
        Map.Entry<Long, Sent> entry = each.next();
        Sent record = entry.getValue();
        if (record.offset == NOT_ACKED
            || record.ackedAtMs >= askedMs
            || !partition.equals(record.partition)) {
          continue;
        }
        if (record.offset == UNKNOWN) {
          record.offset = end - 1; // There or before.
        }
        boolean deleted = record.offset < start;
        if (deleted || record.offset < passed || isBeyond(record, end, askedMs)) {
          if (!deleted) {
            findings.onLost(record.producer, entry.getKey());
          }
          each.remove();
          unread--;
        }
      }
    }
  }

  private void checkEnd(Read read, long passed, long end, long askedMs) {
    if (passed <= end) {
      read.beyondEndSinceMs = -1;
    } else if (read.beyondEndSinceMs < 0) {
      read.beyondEndSinceMs = askedMs;
    } else if (askedMs - read.beyondEndSinceMs >= SHORT_MS) {
      onTruncated(read, end);
    }
  }

  private static boolean isBeyond(Sent record, long end, long askedMs) {
    if (record.offset < end) {
      record.beyondEndSinceMs = -1;
    } else if (record.beyondEndSinceMs < 0) {
      record.beyondEndSinceMs = askedMs;
    }
    return record.beyondEndSinceMs >= 0 && askedMs - record.beyondEndSinceMs >= SHORT_MS;
  }

  /** A topic was deleted with its records; one of the same name may follow. */
  void onTopicGone(String topic) {
    partitions.keySet().removeIf(partition -> partition.topic().equals(topic));
    findings.onTopicGone(topic);
    for (Map<Long, Sent> records : producers.values()) {
      int before = records.size();
      records.values().removeIf(record -> record.topic.equals(topic));
      unread -= before - records.size();
    }
  }

  /** Forgets the producers that send no more, once all of their records are read. */
  void forgetOthers(Set<String> sending) {
    producers
        .entrySet()
        .removeIf(each -> each.getValue().isEmpty() && !sending.contains(each.getKey()));
    for (Read read : partitions.values()) {
      read.lastNumbers
          .keySet()
          .removeIf(producer -> !sending.contains(producer) && !producers.containsKey(producer));
    }
  }

  /**
   * How long ago the oldest acknowledged record that it still looks for was acknowledged; 0 when
   * there is none. All that were acknowledged earlier were read, or are lost.
   */
  long behindMs(long nowMs) {
    return all()
        .filter(record -> record.offset != NOT_ACKED)
        .mapToLong(record -> nowMs - record.ackedAtMs)
        .max()
        .orElse(0);
  }

  /**
   * How long the oldest record waits for its acknowledgement; 0 when none does.
   *
   * @param timestampMs the time now, as in {@link #onSent}
   */
  long pendingMs(long timestampMs) {
    return all()
        .filter(record -> record.offset == NOT_ACKED && record.readAt == NOT_READ)
        .mapToLong(record -> Math.max(0, timestampMs - record.sentAtMs))
        .max()
        .orElse(0);
  }

  /** Records that are acknowledged. */
  long acked() {
    return acked;
  }

  long lost() {
    return findings.numLost();
  }

  long duplicates() {
    return duplicates;
  }

  /** Records that were sent and not read yet. */
  int unread() {
    return unread;
  }
}
