package io.gofka.streams.task;

import io.gofka.client.Codec;
import io.gofka.client.send.Murmur2;
import io.gofka.client.value.CodecFailures;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.Origin;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.PlacedCodec;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Placement;
import io.gofka.streams.topology.Source;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * In which partitions the topics of each {@link Placement.Meeting} have their keys, by a sample of
 * all partitions. A task sees only its own partitions, and can't tell from them whether all
 * producers follow one rule. Shared by the tasks of an instance; for any thread.
 *
 * <p>A key is <em>foreign</em> if it isn't in the partition that the application would choose. The
 * sample is needed from the first foreign key on. A join also needs it before its first record,
 * since that record may be the one that misses a foreign key.
 */
public final class KeySample {
  /** Fewer keys in different partitions say nothing about the keys that the sample lacks. */
  static final int MIN_DIFFERING_KEYS = 16;

  record Seen(StoredRecord record, long hash, boolean isForeign) {}

  private record Key(String topic, long hash) {}

  private final Layout layout;
  private final Map<String, Source<?, ?>> sources = new TreeMap<>();
  private final List<TopicPartition> partitions = new ArrayList<>();

  /** By topic and by the hash of a key: the partitions that have the key. */
  private final Map<String, Map<Long, BitSet>> places = new HashMap<>();

  private final Map<Key, List<StoredRecord>> recordsByKey = new HashMap<>();
  private final Map<String, List<Seen>> recordsByTopic = new HashMap<>();
  private final Map<TopicPartition, Long> endOffsets = new HashMap<>();
  private final Set<String> withForeignKeys = new HashSet<>();

  /** By pairs of topics. Worked out again when the sample has grown by an eighth. */
  private final Map<List<String>, Boolean> differing = new HashMap<>();

  private long records;
  private long comparedAtRecords;
  private boolean isPrecaution;
  private volatile boolean isNeeded;

  public KeySample(Layout layout) {
    this.layout = layout;
    for (Placement.Meeting meeting : layout.topology().placement().meetings()) {
      if (layout.partitions(meeting.own().get(0).topicName()) > 1) {
        Stream.concat(meeting.own().stream(), meeting.partners().stream())
            .forEach(source -> sources.put(source.topicName(), source));
        isPrecaution |= !meeting.partners().isEmpty();
      }
    }
    for (String topic : sources.keySet()) {
      places.put(topic, new HashMap<>());
      recordsByTopic.put(topic, new ArrayList<>());
      for (int number = 0; number < layout.partitions(topic); number++) {
        partitions.add(new TopicPartition(topic, number));
      }
    }
    isNeeded = isPrecaution;
  }

  /** Those that the sample is taken from. */
  public List<TopicPartition> partitions() {
    return partitions;
  }

  /** Where its records of a partition end; 0 before the first. */
  public synchronized long endOffset(TopicPartition partition) {
    return endOffsets.getOrDefault(partition, 0L);
  }

  /**
   * Adds the next records of all partitions. Runs the user's codecs, and changes nothing if one of
   * them can't work now.
   *
   * @param ends where the records end; {@link Long#MAX_VALUE} for a partition whose sample is full
   * @return false if the sample isn't needed for now. It is then empty again.
   */
  public boolean update(List<StoredRecord> next, Map<TopicPartition, Long> ends) {
    List<Seen> seen = next.stream().flatMap(record -> see(record).stream()).toList();
    synchronized (this) {
      if (!isPrecaution || seen.stream().anyMatch(Seen::isForeign)) {
        seen.forEach(this::add);
        endOffsets.putAll(ends);
      } else {
        isNeeded = false;
      }
      isPrecaution = false;
      return isNeeded;
    }
  }

  private Optional<Seen> see(StoredRecord record) {
    Source<?, ?> source = sources.get(record.topic());
    try {
      StoredRecord read = PlacedCodec.withIdsInData(record, source.topic());
      return Optional.ofNullable(Datum.inputKey(read.key(), source.topic().key(), read.headers()))
          .map(
              key ->
                  new Seen(
                      record,
                      hashOf(source, key),
                      layout.partitioning(record.topic()).of(key) != record.partition()));
    } catch (RuntimeException failure) {
      if (CodecFailures.isOutage(failure)) {
        throw failure;
      }
      return Optional.empty(); // The failure policy applies when its task reads it.
    }
  }

  private void add(Seen seen) {
    StoredRecord record = seen.record();
    places
        .get(record.topic())
        .computeIfAbsent(seen.hash(), first -> new BitSet(0))
        .set(record.partition(), record.value() != null);
    recordsByKey
        .computeIfAbsent(new Key(record.topic(), seen.hash()), first -> new ArrayList<>(1))
        .add(record);
    recordsByTopic.get(record.topic()).add(seen);
    if (seen.isForeign()) {
      withForeignKeys.add(record.topic());
    }
    if (++records > comparedAtRecords + comparedAtRecords / 8) {
      comparedAtRecords = records;
      differing.clear();
    }
  }

  boolean isOf(Source<?, ?> source) {
    return sources.containsKey(source.topicName());
  }

  boolean isNeeded() {
    return isNeeded;
  }

  /** Whether a join still waits for the first update. */
  synchronized boolean isPrecaution() {
    return isPrecaution;
  }

  /**
   * Whether a record has to wait for an update.
   *
   * @param isForeign its key is foreign, so that the sample is needed from now on
   */
  synchronized boolean lacks(Origin record, boolean isForeign) {
    if (isForeign) {
      isNeeded = true;
    }
    return isNeeded
        && record.offset() >= endOffset(new TopicPartition(record.topic(), record.partition()));
  }

  /** Equal for equal keys of topics that are joined, whatever bytes their producers write. */
  @SuppressWarnings("unchecked") // Topics that are joined have keys of one type.
  <K> long hashOf(Source<?, ?> source, Datum<K> key) {
    byte[] bytes = key.bytes((Codec<K>) layout.partitioning(source.topicName()).model().key());
    return ((long) Murmur2.hash(bytes) << 32) | Integer.toUnsignedLong(Arrays.hashCode(bytes));
  }

  /** The partitions in which the last record of a key is no tombstone. */
  synchronized BitSet partitionsOf(Source<?, ?> source, long hash) {
    BitSet found = places.get(source.topicName()).get(hash);
    return found == null ? new BitSet(0) : (BitSet) found.clone();
  }

  /** The records of a key in the order in which they were added, without the first records. */
  synchronized List<StoredRecord> recordsOf(Source<?, ?> source, long hash, int skipped) {
    List<StoredRecord> all = recordsByKey.get(new Key(source.topicName(), hash));
    return List.copyOf(all.subList(skipped, all.size()));
  }

  /** How many records it has of a topic. */
  synchronized int size(Source<?, ?> source) {
    return recordsByTopic.get(source.topicName()).size();
  }

  /** A topic's records are numbered in the order in which they were added. */
  synchronized Seen get(Source<?, ?> source, int number) {
    return recordsByTopic.get(source.topicName()).get(number);
  }

  /** Whether the topic may have records that the sample has no room for. */
  synchronized boolean isFull(Source<?, ?> source) {
    return endOffsets.entrySet().stream()
        .anyMatch(
            end ->
                end.getValue() == Long.MAX_VALUE
                    && end.getKey().topic().equals(source.topicName()));
  }

  synchronized boolean hasForeignKeys(Source<?, ?> source) {
    return withForeignKeys.contains(source.topicName());
  }

  /**
   * Whether two topics have so many keys in different partitions that they follow different rules.
   * Two different hash functions part at least half of the keys, so a third is enough.
   */
  synchronized boolean haveKeysApart(Source<?, ?> one, Source<?, ?> other) {
    return differing.computeIfAbsent(
        List.of(one.topicName(), other.topicName()),
        topics -> differ(places.get(topics.get(0)), places.get(topics.get(1))));
  }

  private static boolean differ(Map<Long, BitSet> one, Map<Long, BitSet> other) {
    int common = 0;
    int apart = 0;
    for (Map.Entry<Long, BitSet> key : one.entrySet()) {
      BitSet there = other.get(key.getKey());
      if (there != null && !there.isEmpty() && !key.getValue().isEmpty()) {
        common++;
        if (!key.getValue().intersects(there)) {
          apart++;
        }
      }
    }
    return apart >= MIN_DIFFERING_KEYS && 3 * apart > common;
  }
}
