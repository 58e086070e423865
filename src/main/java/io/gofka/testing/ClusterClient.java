package io.gofka.testing;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.GroupLag;
import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Topic;
import io.gofka.client.TopicDescription;
import io.gofka.local.OwnClient;
import io.gofka.local.Waiting;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What a test wants to know or do, by the cluster's own client. */
final class ClusterClient {
  private static final Comparator<StoredRecord> IN_ORDER =
      Comparator.comparingInt(StoredRecord::partition).thenComparingLong(StoredRecord::offset);

  private final OwnClient own;
  private final Gofka kafka;
  private final Supplier<List<Integer>> running;

  /**
   * @param running the nodes that are not killed
   */
  ClusterClient(OwnClient own, Supplier<List<Integer>> running) {
    this.own = own;
    this.kafka = own.kafka();
    this.running = running;
  }

  /** The names of all topics. */
  Set<String> topics() {
    return topics(Waiting.LIMIT);
  }

  private Set<String> topics(Duration limit) {
    return own
        .await(
            kafka.admin().topics().subscribeAsCompletionStage(),
            limit,
            () -> "The topics aren't known")
        .stream()
        .map(TopicDescription::name)
        .collect(Collectors.toSet());
  }

  void createTopic(String name, int partitions, Map<String, String> settings) {
    if (topics().contains(name)) {
      throw new IllegalStateException(
          "The topic " + name + " is there already. Does each test use names of its own?");
    }
    own.create(name, partitions, settings);
  }

  void send(String topic, byte[] key, byte[] value, Map<String, byte[]> headers) {
    List<Header> all = new ArrayList<>();
    headers.forEach((name, bytes) -> all.add(new Header(name, bytes)));
    own.await(
        kafka.send(ofBytes(topic).record(key, value).headers(all)),
        () -> "The record wasn't stored in " + topic);
  }

  List<StoredRecord> records(String topic) {
    return records(topic, Waiting.LIMIT);
  }

  private List<StoredRecord> records(String topic, Duration limit) {
    List<KafkaRecord<byte[], byte[]>> read =
        own.await(
            kafka
                .read(ofBytes(topic), earliest(), latest())
                .collect()
                .asList()
                .subscribeAsCompletionStage(),
            limit,
            () -> "The records of " + topic + " can't be read");
    return read.stream().map(ClusterClient::stored).sorted(IN_ORDER).toList();
  }

  List<StoredRecord> awaitRecords(String topic, int count, Duration limit) {
    Waiting.until(
        () -> topics(limit).contains(topic),
        limit,
        () -> "The topic " + topic + " isn't there, and should have " + count + " records");
    var awaited = new AwaitedRecords(topic, count);
    own.await(
        awaited.read(kafka.read(ofBytes(topic), earliest()).map(ClusterClient::stored)),
        limit,
        awaited::missing);
    return records(topic);
  }

  void awaitConsumed(String group, String topic) {
    Map<Integer, Long> ends = new TreeMap<>();
    records(topic).forEach(record -> ends.put(record.partition(), record.offset() + 1));
    AtomicReference<List<String>> lacking = new AtomicReference<>(List.of());
    Waiting.until(
        () -> {
          Map<Integer, Long> committed = committed(group, topic);
          lacking.set(
              ends.entrySet().stream()
                  .filter(end -> committed.getOrDefault(end.getKey(), 0L) < end.getValue())
                  .map(end -> behind(topic, end, committed.get(end.getKey())))
                  .toList());
          return lacking.get().isEmpty();
        },
        Waiting.LIMIT,
        () -> "The group " + group + " hasn't committed all records: " + lacking.get());
  }

  private static String behind(String topic, Map.Entry<Integer, Long> end, Long committed) {
    return topic
        + "-"
        + end.getKey()
        + (committed == null ? " has no offset" : " has offset " + committed)
        + " instead of "
        + end.getValue();
  }

  /** Offsets by partition; none for a group that isn't there yet. */
  private Map<Integer, Long> committed(String group, String topic) {
    Uni<List<GroupLag.PartitionLag>> lag =
        kafka
            .admin()
            .lag(group)
            .map(GroupLag::partitions)
            .onFailure(GofkaException.Refused.class)
            .recoverWithItem(List.of());
    return own.await(lag, () -> "The offsets of " + group + " aren't known").stream()
        .filter(each -> each.partition().topic().equals(topic))
        .collect(
            Collectors.toMap(
                each -> each.partition().partition(), GroupLag.PartitionLag::committedOffset));
  }

  /**
   * The node that leads a partition; waits until there is one that isn't killed: the metadata may
   * still name another for a moment.
   */
  int leader(String topic, int partition) {
    AtomicReference<OptionalInt> found = new AtomicReference<>(OptionalInt.empty());
    Waiting.until(
        () -> {
          found.set(partition(topic, partition).leader());
          return found.get().isPresent() && running.get().contains(found.get().getAsInt());
        },
        Waiting.LIMIT,
        () -> topic + "-" + partition + " has no leader");
    return found.get().getAsInt();
  }

  private TopicDescription.Partition partition(String topic, int partition) {
    List<TopicDescription.Partition> all =
        own.await(kafka.admin().topic(topic), () -> topic + " isn't known").partitions();
    if (partition < 0 || partition >= all.size()) {
      throw new IllegalArgumentException(
          topic
              + " has no partition "
              + partition
              + ": they are numbered from 0 to "
              + (all.size() - 1));
    }
    return all.get(partition);
  }

  /** Waits until each partition has all of its replicas in sync. */
  void awaitReplicated() {
    AtomicReference<List<String>> lacking = new AtomicReference<>(List.of());
    Waiting.until(
        () -> {
          lacking.set(lacking(running.get()));
          return lacking.get().isEmpty();
        },
        Waiting.LIMIT,
        () -> "Not all replicas are in sync: " + lacking.get());
  }

  private List<String> lacking(List<Integer> running) {
    List<String> lacking = new ArrayList<>();
    for (TopicDescription topic :
        own.await(kafka.admin().topics(), () -> "The topics aren't known")) {
      for (TopicDescription.Partition partition : topic.partitions()) {
        String name = topic.name() + "-" + partition.number();
        if (!running.containsAll(partition.replicas())) {
          throw new IllegalStateException(
              name
                  + " has replicas on "
                  + partition.replicas()
                  + ", but only "
                  + running
                  + " are running");
        }
        if (!partition.inSync().containsAll(partition.replicas())) {
          lacking.add(name + " has " + partition.inSync() + " of " + partition.replicas());
        }
      }
    }
    return lacking;
  }

  private static Topic<byte[], byte[]> ofBytes(String topic) {
    return Topic.of(topic, Codec.bytes(), Codec.bytes());
  }

  private static StoredRecord stored(KafkaRecord<byte[], byte[]> read) {
    Map<String, byte[]> headers = new LinkedHashMap<>();
    for (Header header : read.headers()) {
      headers.put(header.name(), header.value());
    }
    return new StoredRecord(
        read.topic(),
        read.partition(),
        read.offset(),
        read.timestamp(),
        read.key(),
        read.value(),
        headers);
  }
}
