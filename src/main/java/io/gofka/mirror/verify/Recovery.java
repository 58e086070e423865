package io.gofka.mirror.verify;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Header;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.admin.GroupWithOffsets;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.Clock;
import io.gofka.common.Counts;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.verify.Verification.Side;
import io.gofka.protocol.message.OffsetCommitRequest;
import io.gofka.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.gofka.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Multi;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Brings to promoted topics what only their source has: the {@link MissingRecords}, and the offsets
 * of groups that have none here. It writes nothing to the source, and may be repeated after any
 * failure. For one thread, which it blocks.
 */
public final class Recovery implements AutoCloseable {
  /** Says why, and what to do. */
  public static final class Stopped extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private Stopped(String sentences) {
      super(sentences);
    }
  }

  /** Records to send, by their offsets at the source. Not every offset in between is missing. */
  public record Gap(TopicPartition partition, long firstOffset, long lastOffset, long records) {}

  /**
   * @param notes sentences on the records that are left out, or may be outdated
   */
  public record Plan(
      List<Gap> gaps, Map<String, Map<TopicPartition, Long>> groups, List<String> notes) {}

  /** About 25 MB. */
  private static final int MAX_KEYS = 200_000;

  private static final int MAX_SEND_RECORDS = 2_000;
  private static final long MAX_SEND_BYTES = 4 << 20;
  private static final long PAUSE_MS = 50;

  private final Gofka sourceClient;
  private final Gofka hereClient;
  private final ClusterSide source;
  private final ClusterSide here;
  private final long maxWaitMs;
  private final Map<String, UUID> topicIds = new HashMap<>();
  private final Set<String> compacted = new TreeSet<>();
  private final Map<TopicPartition, MissingRecords> found = new TreeMap<>();
  private final List<String> notes = new ArrayList<>();

  /**
   * The clients stay the caller's, who closes them after this.
   *
   * @param maxWaitMs for the end of a partition's open transactions
   */
  public Recovery(Gofka source, Gofka here, long maxWaitMs) {
    this.sourceClient = source;
    this.hereClient = here;
    this.source = new ClusterSide(Side.SOURCE, source);
    this.here = new ClusterSide(Side.HERE, here);
    this.maxWaitMs = maxWaitMs;
  }

  /**
   * Reads all records of both sides, and changes nothing. Call it once.
   *
   * @param topics that both clusters have, with their ids here
   */
  public Plan plan(Map<String, UUID> topics) {
    topicIds.putAll(topics);
    return reporting(
        () -> {
          if (topicIds.containsKey(TopicImage.SCHEMAS)) {
            requireAllSchemas();
          }
          topics.keySet().stream()
              .filter(topic -> !topic.equals(TopicImage.SCHEMAS))
              .sorted()
              .forEach(this::compare);
          List<Gap> gaps = new ArrayList<>();
          found.forEach(
              (partition, missing) -> {
                LongSummaryStatistics all = missing.offsets();
                if (all.getCount() > 0) {
                  gaps.add(new Gap(partition, all.getMin(), all.getMax(), all.getCount()));
                }
              });
          return new Plan(gaps, missingOffsets(), List.copyOf(notes));
        });
  }

  /** Both registries may have given the same id to different schemas. */
  private void requireAllSchemas() {
    MissingRecords missing = find(new TopicPartition(TopicImage.SCHEMAS, 0), false, false);
    long schemas = 0;
    for (StoredRecord record : missing.records()) {
      boolean isSchema =
          record.key() != null && new String(record.key(), UTF_8).contains("\"SCHEMA\"");
      schemas += isSchema && record.value() != null ? 1 : 0;
    }
    if (schemas > 0) {
      throw new Stopped(
          "The source's _schemas has %s that this cluster lacks, from offset %s on. So the missing records may have schema ids that are unknown here, or mean other schemas. Register these schemas here with their ids, and add --exclude _schemas. If an id is taken, also exclude the topics that use it."
              .formatted(Counts.of(schemas, "schema"), missing.offsets().getMin()));
    }
  }

  private void compare(String topic) {
    int partitions = source.partitions(topic);
    if (partitions > here.partitions(topic)) {
      throw new Stopped(
          "%s has %s partitions at the source. Add the others here with `gofka topics add-partitions`."
              .formatted(topic, partitions));
    }
    String policy = here.setting(topic, "cleanup.policy").orElse("");
    long tombstonesMs = Long.parseLong(here.setting(topic, "delete.retention.ms").orElse("0"));
    if (policy.contains("compact")) {
      compacted.add(topic);
    }
    long expired = 0;
    long replaced = 0;
    boolean outlivesTombstones = false;
    for (int i = 0; i < partitions; i++) {
      var partition = new TopicPartition(topic, i);
      MissingRecords missing =
          find(partition, compacted.contains(topic), policy.contains("delete"));
      found.put(partition, missing);
      expired += missing.expired();
      replaced += missing.replaced();
      Iterator<StoredRecord> records = missing.records().iterator();
      outlivesTombstones |=
          compacted.contains(topic)
              && records.hasNext()
              && Clock.SYSTEM.timestampMs() - records.next().timestampMs() > tombstonesMs;
    }
    if (replaced > 0) {
      notes.add(
          "%s: left out %s with a newer value here.".formatted(topic, Counts.of(replaced, "key")));
    }
    if (expired > 0) {
      notes.add(
          "%s: left out %s that retention has passed here, whether copied or not."
              .formatted(topic, Counts.of(expired, "record")));
    }
    if (outlivesTombstones) {
      notes.add(
          "%s: the missing records are older than delete.retention.ms, so keys that were deleted here may come back."
              .formatted(topic));
    }
  }

  private MissingRecords find(TopicPartition partition, boolean compacts, boolean deletes) {
    String id = Uuids.toBase64(topicIds.get(partition.topic()));
    return new MissingRecords(
        log(source, partition, "at the source"),
        log(here, partition, "here"),
        new MissingRecords.Rules(id, compacts, deletes, MAX_KEYS));
  }

  /** An open transaction would hide the records behind it, also those of an earlier recovery. */
  private CommittedLog log(ClusterSide side, TopicPartition partition, String where) {
    long end = side.end(partition, false);
    long deadlineMs = Clock.SYSTEM.nowMs() + maxWaitMs;
    while (side.end(partition, true) < end) {
      if (Clock.SYSTEM.nowMs() >= deadlineMs) {
        throw new Stopped(
            "%s has an open transaction %s. Wait for its end, or see `gofka transactions` there."
                .formatted(partition, where));
      }
      side.pause(PAUSE_MS);
    }
    return new CommittedLog(side.start(partition), end, from -> side.entries(partition, from, end));
  }

  private Map<String, Map<TopicPartition, Long>> missingOffsets() {
    Map<String, GroupWithOffsets> own = groups(hereClient);
    Map<String, Map<TopicPartition, Long>> groups = new TreeMap<>();
    groups(sourceClient)
        .forEach(
            (name, there) -> {
              GroupWithOffsets known = own.get(name);
              if (known != null && !known.group().members().isEmpty()) {
                return;
              }
              there
                  .offsets()
                  .forEach(
                      (partition, offset) -> {
                        if (found.containsKey(partition)
                            && (known == null || !known.offsets().containsKey(partition))) {
                          groups
                              .computeIfAbsent(name, any -> new TreeMap<>())
                              .put(partition, Math.min(offset, found.get(partition).commonEnd()));
                        }
                      });
            });
    return groups;
  }

  private Map<String, GroupWithOffsets> groups(Gofka cluster) {
    Set<String> refused = new TreeSet<>();
    Map<String, GroupWithOffsets> all = new HashMap<>();
    Tools.of(cluster)
        .groups()
        .listWithOffsets(any -> true, false, (name, why) -> refused.add(name), (id, why) -> false)
        .await()
        .indefinitely()
        .forEach(it -> all.put(it.group().name(), it));
    if (!refused.isEmpty()) {
      throw new Stopped(
          "Group %s can't be read. Give your user Describe on the groups of both clusters."
              .formatted(refused.iterator().next()));
    }
    return all;
  }

  /** Sends the records, and commits the offsets. */
  public void carryOut(Plan plan) {
    for (Gap gap : plan.gaps) {
      long sent = reporting(() -> send(gap.partition, found.get(gap.partition)));
      if (sent != gap.records) {
        throw new Stopped(
            "%s has changed at the source meanwhile. Run the command again."
                .formatted(gap.partition));
      }
    }
    plan.groups.forEach(this::commit);
  }

  /** In a compacted topic, a value that was written after the comparison would be overwritten. */
  private long send(TopicPartition partition, MissingRecords missing) {
    boolean isCompacted = compacted.contains(partition.topic());
    if (isCompacted && here.end(partition, false) != missing.endHere()) {
      throw new Stopped(
          "%s is compacted, and has new records. Stop its producers, and run the command again."
              .formatted(partition));
    }
    Topic<byte[], byte[]> topic = Topic.of(partition.topic(), Codec.bytes(), Codec.bytes());
    long sent = 0;
    for (Iterator<StoredRecord> all = missing.records().iterator(); all.hasNext(); ) {
      List<NewRecord> some = new ArrayList<>();
      long bytes = 0;
      while (all.hasNext() && some.size() < MAX_SEND_RECORDS && bytes < MAX_SEND_BYTES) {
        StoredRecord record = all.next();
        NewRecord copy =
            topic
                .record(record.key(), record.value())
                .headers(record.headers())
                .headers(List.of(missing.headerOf(record)))
                .partition(partition.partition());
        some.add(
            record.timestampMs() < 0
                ? copy
                : copy.timestamp(Instant.ofEpochMilli(record.timestampMs())));
        bytes += sizeOf(record.key()) + sizeOf(record.value());
        bytes += record.headers().stream().map(Header::value).mapToLong(Recovery::sizeOf).sum();
      }
      var answers = hereClient.sendAll(Multi.createFrom().iterable(some));
      long lastOffset = answers.collect().last().await().indefinitely().offset();
      sent += some.size();
      if (isCompacted && lastOffset >= missing.endHere() + sent) {
        throw new Stopped(
            "A producer has written to the compacted %s meanwhile. Check whether its values at the offsets %s to %s were overwritten. Then stop it, and run the command again."
                .formatted(partition, missing.endHere(), lastOffset));
      }
    }
    return sent;
  }

  private static long sizeOf(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }

  private void commit(String group, Map<TopicPartition, Long> offsets) {
    Map<String, OffsetCommitRequestTopic> topics = new TreeMap<>();
    offsets.forEach(
        (at, offset) ->
            topics
                .computeIfAbsent(
                    at.topic(),
                    name -> new OffsetCommitRequestTopic().topicId(topicIds.get(name)).name(name))
                .partitions()
                .add(
                    new OffsetCommitRequestPartition()
                        .partitionIndex(at.partition())
                        .committedOffset(offset)));
    var request = new OffsetCommitRequest().groupId(group).topics(List.copyOf(topics.values()));
    Tools.of(hereClient).groups().commitOffsets(request).await().indefinitely();
  }

  private static <T> T reporting(Supplier<T> task) {
    try {
      return task.get();
    } catch (ClusterSide.Failure failure) {
      throw failure.side == Side.HERE
          ? failure.reason
          : new Stopped("The source can't be read: %s".formatted(failure.reason.getMessage()));
    }
  }

  @Override
  public void close() {
    try {
      source.close();
    } finally {
      here.close();
    }
  }
}
