package io.gofka.system.tiered;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.LONG_LIMIT;
import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.KafkaClients.valuesOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.platform.bucket.Bucket;
import io.gofka.support.InLongRuns;
import io.gofka.support.WireClient;
import io.gofka.system.KafkaClients;
import io.gofka.system.TieredTopic;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.S3Server;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uploads to SeaweedFS while leaders die, replicas are added and logs move. */
@InLongRuns
class TieredUploadsIT {
  private static final TopicPartition CLICKS = new TopicPartition("clicks", 0);
  private static final Pattern BUCKET_FAILS = Pattern.compile("Tiered storage fails.*http://127");
  private static final String PADDING = "x".repeat(10_000);
  private static final BrokerSettings SETTINGS =
      BrokerSettings.ofCluster("tiered-uploads", "256m")
          .with("gofka.remote.delete.delay.ms", "30000")
          .with("log.retention.check.interval.ms", "500")
          .with("auto.leader.rebalance.enable", "false")
          .with("gofka.remote.cache.bytes", "" + (4 << 20))
          .allowingInLog(
              "can't be read from the bucket.* (hasn't answered|haven't arrived) in time");
  private static final Map<String, String> SMALL_DISK =
      Map.of("gofka.remote.upload.ms", "1", "local.retention.bytes", "1");
  private static final int MIN_KILLS = 3;
  private static final int MAX_KILLS = 12;
  private static final Duration PAUSE = Duration.ofMinutes(1);

  /** A listing finds an orphan, a commit decides on it, and it is deleted: a minute for each. */
  private static final Duration SWEEP_LIMIT = LIMIT.plusMinutes(4);

  private final S3Server server = S3Server.seaweedFs();
  private final Bucket bucket = server.open(Map.of());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Reader> readers = new ArrayList<>();
  private final List<String> values = new ArrayList<>();
  private Cluster cluster;
  private Admin admin;
  private Producer<String, String> producer;
  private TieredTopic topic;

  TieredUploadsIT() throws IOException {}

  /** A consumer that reads from offset 0 on, and fails where another one would be reset. */
  private final class Reader {
    final AtomicLong position = new AtomicLong();
    final Future<?> ended = threads.submit(this::read);

    private void read() {
      try (var consumer = consumerAtTheStart(Map.of())) {
        while (true) {
          for (var record : consumer.poll(LIMIT)) {
            assertEquals(position.get(), record.offset());
            assertEquals(valueAt(record.offset()), record.value());
            position.incrementAndGet();
          }
        }
      }
    }

    void awaitEnd() throws Exception {
      Await.until(
          () -> "a consumer has read " + values.size() + " records, not " + position,
          () -> position.get() == values.size() || ended.isDone());
      if (ended.isDone()) {
        ended.get();
      }
    }
  }

  private Consumer<String, String> consumerAtTheStart(Map<String, String> others) {
    var settings = new HashMap<>(others);
    settings.put("auto.offset.reset", "none");
    var consumer = KafkaClients.consumer(cluster.bootstrap(), settings);
    consumer.assign(List.of(CLICKS));
    consumer.seek(CLICKS, 0);
    return consumer;
  }

  private void start(Cluster nodes, List<Integer> replicas, Map<String, String> others)
      throws Exception {
    cluster = nodes;
    cluster.start();
    admin = KafkaClients.admin(cluster.bootstrap());
    var settings = new HashMap<>(others);
    settings.putAll(Map.of("remote.storage.enable", "true", "segment.bytes", "1048576"));
    var clicks = new NewTopic("clicks", Map.of(0, replicas)).configs(settings);
    get(admin.createTopics(List.of(clicks)).all());
    topic = new TieredTopic("clicks", admin, bucket);
    producer = KafkaClients.producer(cluster.bootstrap(), Map.of("delivery.timeout.ms", "600000"));
  }

  @AfterEach
  void stop() throws InterruptedException {
    try (server;
        bucket) {
      server.resume();
      threads.shutdownNow();
      threads.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS);
      Optional.ofNullable(producer).ifPresent(it -> it.close(Duration.ZERO));
      Optional.ofNullable(admin).ifPresent(Admin::close);
      Optional.ofNullable(cluster).ifPresent(Cluster::close);
    }
  }

  private static String valueAt(long offset) {
    return offset + PADDING;
  }

  private void send(int count) throws Exception {
    int first = values.size();
    while (values.size() < first + count) {
      values.add(valueAt(values.size()));
    }
    KafkaClients.send(producer, CLICKS, values.subList(first, values.size()));
  }

  private TopicPartitionInfo partition() throws Exception {
    var topics = get(admin.describeTopics(List.of("clicks")).allTopicNames());
    return topics.get("clicks").partitions().get(0);
  }

  private Broker leader() throws Exception {
    return cluster.node(partition().leader().id());
  }

  private void awaitUploaded() {
    topic.awaitOffset(OffsetSpec.latestTiered(), values.size() - 1);
  }

  private void assertNeitherLossNorOrphan() throws Exception {
    awaitUploaded();
    Await.until("segments are deleted", () -> topic.offset(OffsetSpec.earliestLocal()) > 0);
    readers.add(new Reader());
    for (Reader reader : readers) {
      reader.awaitEnd();
    }
    Await.until(
        () -> "no orphan, but " + topic.orphans(), SWEEP_LIMIT, () -> topic.orphans().isEmpty());
    topic.assertUploaded(values);
    assertEquals(0, topic.offset(OffsetSpec.earliest()));
    assertEquals(values.size(), topic.offset(OffsetSpec.latest()));
  }

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void killedLeadersAndAPausedServerLeaveNeitherLossNorResetNorOrphan() throws Exception {
    start(Cluster.combined(3, SETTINGS, server::node), List.of(1, 2, 3), SMALL_DISK);
    Reader first = new Reader();
    readers.add(first);
    // It stays far behind, so that each new leader is asked about an epoch that left its disk.
    try (var slow = consumerAtTheStart(Map.of("max.partition.fetch.bytes", "1"))) {
      List<String> slowlyRead = new ArrayList<>();
      Set<String> interrupted = new TreeSet<>();
      for (int kills = 0; kills < MIN_KILLS || interrupted.isEmpty(); kills++) {
        assertTrue(kills < MAX_KILLS, "no kill has interrupted an upload");
        readers.add(new Reader());
        killTheLeaderDuringAnUpload();
        topic.orphans().stream().filter(key -> key.endsWith(".log")).forEach(interrupted::add);
        slowlyRead.addAll(valuesOf(KafkaClients.read(slow, 20)));
        cluster.start();
        Await.until("all are in sync", () -> partition().isr().size() == 3);
      }

      first.awaitEnd();
      server.pause();
      long pausedAt = System.nanoTime();
      Reader waiting = new Reader();
      readers.add(waiting);
      send(400);
      first.awaitEnd();
      Await.until(
          "the pause is over, and the leader has named the failure",
          LONG_LIMIT,
          () ->
              System.nanoTime() - pausedAt > PAUSE.toNanos()
                  && BUCKET_FAILS.matcher(leader().log()).find());
      assertFalse(waiting.ended.isDone());
      assertTrue(waiting.position.get() < values.size(), "a consumer waits for the bucket");
      server.resume();

      slowlyRead.addAll(valuesOf(KafkaClients.read(slow, values.size() - slowlyRead.size())));
      assertIterableEquals(values, slowlyRead);
    }
    assertNeitherLossNorOrphan();
  }

  /** Returns when the next leader has uploaded all records. */
  private void killTheLeaderDuringAnUpload() throws Exception {
    Broker leader = leader();
    server.pause();
    send(400); // Four segments wait, so one upload follows the other.
    server.resume();
    Set<String> before = topic.keys();
    Await.until("an upload has begun", () -> !before.containsAll(topic.keys()) || isUploaded());
    leader.kill();
    send(100);
    awaitUploaded();
  }

  private boolean isUploaded() throws Exception {
    return topic.offset(OffsetSpec.latestTiered()) == values.size() - 1;
  }

  @Test
  void newReplicaCopiesOnlyWhatIsNotUploadedAndRecognisesRepeatedBatches() throws Exception {
    start(Cluster.combined(2, SETTINGS, server::node), List.of(1), Map.of());
    long early = newProducerId();
    long late = newProducerId();
    append(early, 0);
    send(250); // Two segments and a half.
    long lateOffset = append(late, 0);
    Await.until("two segments are uploaded", () -> topic.offset(OffsetSpec.latestTiered()) > 200);
    long pending = topic.offset(OffsetSpec.earliestPendingUpload());
    assertEquals(0, topic.offset(OffsetSpec.earliestLocal()), "the leader has all records");

    reassign(1, 2);
    assertEquals(values.size() - pending, sizeAt(2) / PADDING.length(), "records at broker 2");
    reassign(2);
    assertEquals(pending, topic.offset(OffsetSpec.earliestLocal()));
    assertRecognised(early, 0, 0);
    assertRecognised(late, 0, lateOffset);
    long secondOffset = append(early, 1);

    topic.set("gofka.remote.upload.ms", "1");
    topic.set("local.retention.ms", "1");
    topic.awaitOffset(OffsetSpec.earliestLocal(), values.size());
    reassign(1);
    for (int starts = 0; starts < 2; starts++) {
      assertEquals(0, sizeAt(1));
      assertRecognised(early, 0, 0);
      assertRecognised(early, 1, secondOffset);
      assertRecognised(late, 0, lateOffset);
      cluster.node(1).kill();
      cluster.start();
      topic.awaitOffset(OffsetSpec.latest(), values.size());
    }
    append(late, 1);
    new Reader().awaitEnd();
  }

  private void reassign(Integer... replicas) throws Exception {
    var target = Optional.of(new NewPartitionReassignment(List.of(replicas)));
    get(admin.alterPartitionReassignments(Map.of(CLICKS, target)).all());
    Await.until(
        "the replicas are " + List.of(replicas),
        () -> {
          TopicPartitionInfo partition = partition();
          return partition.leader().id() == replicas[0]
              && partition.replicas().size() == replicas.length
              && partition.isr().size() == replicas.length;
        });
    topic.awaitOffset(OffsetSpec.latest(), values.size());
  }

  private long sizeAt(int broker) throws Exception {
    var directories = get(admin.describeLogDirs(List.of(broker)).descriptions().get(broker));
    return directories.values().iterator().next().replicaInfos().get(CLICKS).size();
  }

  private long newProducerId() throws Exception {
    try (WireClient client = new WireClient(leader().bootstrap())) {
      var request = new InitProducerIdRequestData().setTransactionalId(null);
      long[] id = {-1};
      Await.until(
          "a producer id",
          () ->
              (id[0] = client.ask(request, 4, InitProducerIdResponseData.class).producerId()) >= 0);
      return id[0];
    }
  }

  private PartitionProduceResponse produce(long producerId, int sequence, long offset)
      throws Exception {
    var record = new SimpleRecord(System.currentTimeMillis(), KafkaClients.bytes(valueAt(offset)));
    try (WireClient client = new WireClient(leader().bootstrap())) {
      return client.produce(
          CLICKS,
          MemoryRecords.withIdempotentRecords(
              Compression.NONE, producerId, (short) 0, sequence, record));
    }
  }

  /** Returns the new record's offset. */
  private long append(long producerId, int sequence) throws Exception {
    topic.awaitOffset(OffsetSpec.latest(), values.size());
    long offset = values.size();
    assertEquals(offset, produce(producerId, sequence, offset).baseOffset());
    values.add(valueAt(offset));
    return offset;
  }

  private void assertRecognised(long producerId, int sequence, long offset) throws Exception {
    assertEquals(offset, produce(producerId, sequence, offset).baseOffset());
    assertEquals(
        Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
        Errors.forCode(produce(producerId, sequence + 5, offset).errorCode()));
    assertEquals(values.size(), topic.offset(OffsetSpec.latest()));
  }

  @Test
  void logMovesBetweenDirectoriesDuringUploads() throws Exception {
    List<Path> directories = List.of(TestFolders.create("left"), TestFolders.create("right"));
    var settings = SETTINGS.with("log.dirs", directories.get(0) + "," + directories.get(1));
    start(Cluster.combined(1, settings, server::node), List.of(1), SMALL_DISK);
    readers.add(new Reader());
    var replica = new TopicPartitionReplica("clicks", 0, 1);
    for (int move = 0; move < 6; move++) {
      // In turns, the move ends while an upload hangs, and races with uploads and deletions.
      server.pause();
      send(400);
      if (move % 2 == 1) {
        server.resume();
      }
      int current = directories.indexOf(Path.of(directoryOf(replica)));
      String target = directories.get(1 - current).toString();
      get(admin.alterReplicaLogDirs(Map.of(replica, target)).all());
      send(50);
      Await.until("the log has moved", () -> directoryOf(replica).equals(target));
      server.resume();
      awaitUploaded();
    }
    readers.get(0).awaitEnd();
    cluster.node(1).kill();
    cluster.start();
    assertNeitherLossNorOrphan();
  }

  private String directoryOf(TopicPartitionReplica replica) throws Exception {
    var described = get(admin.describeReplicaLogDirs(List.of(replica)).all());
    return described.get(replica).getCurrentReplicaLogDir();
  }
}
