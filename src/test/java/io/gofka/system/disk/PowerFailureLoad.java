package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.disk.NumberedRecords.PARTITIONS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.disk.NumberedRecords.Differences;
import io.gofka.system.disk.NumberedRecords.Place;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;

/**
 * Kafka's clients, which keep running through power failures: an idempotent producer, a consumer
 * group and a share group on its topic, and a transactional producer with a topic of its own.
 *
 * <p>A later commit of an offset would hide the loss of an earlier one. So each commit is for one
 * partition, in turn, and no commit begins between {@link #holdCommits} and {@link #checkCommits}.
 */
public final class PowerFailureLoad implements AutoCloseable {
  private static final String TRANSACTIONS = "transactions";
  private static final Duration POLL = Duration.ofMillis(100);
  private static final int RECORDS_AT_ONCE = 10;
  private static final int ABORT_EVERY = 3;

  /** The longest transaction that a broker allows. No client gives up during an outage. */
  private static final String PATIENCE_MS = "900000";

  private final String bootstrap;
  private final ShareQueue queue;
  private final NumberedRecords records;
  private final NumberedRecords transactionalRecords = new NumberedRecords(TRANSACTIONS);
  private final Commits memberCommits = new Commits("members");
  private final Commits transactionalCommits = new Commits("transactional");
  private final Map<Place, Integer> readByMember = new ConcurrentHashMap<>();
  private final Set<Place> delivered = ConcurrentHashMap.newKeySet();
  private final Set<Place> accepted = ConcurrentHashMap.newKeySet();

  private final Producer<String, String> producer;
  private final Producer<String, String> transactional;
  private final ConsumerGroupMetadata transactionalGroup;
  private final Consumer<String, String> member;
  private final ShareConsumer<String, String> shareMember;
  private final Repeated producing;
  private final Repeated transacting;
  private final Repeated consuming;
  private final Repeated accepting;

  private volatile boolean holdsCommits;
  private int commitCount;
  private int transactionCount;

  /** The offsets of one group. */
  private record Commits(
      String group, Map<TopicPartition, Long> tried, Map<TopicPartition, Long> acknowledged) {
    Commits(String group) {
      this(group, new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
    }
  }

  public PowerFailureLoad(String bootstrap, int replicas) throws Exception {
    this.bootstrap = bootstrap;
    queue = new ShareQueue(bootstrap).set("share.auto.offset.reset", "earliest");
    records = new NumberedRecords(queue.name);
    List<NewTopic> topics =
        Stream.of(queue.name, TRANSACTIONS)
            .map(name -> new NewTopic(name, PARTITIONS, (short) replicas))
            .toList();
    get(queue.admin.createTopics(topics).all());

    shareMember = queue.member(ShareQueue.EXPLICIT);
    member = KafkaClients.consumer(bootstrap, Map.of("group.id", memberCommits.group()));
    member.subscribe(List.of(queue.name));
    producer = patientProducer(bootstrap, Map.of());
    transactional =
        patientProducer(
            bootstrap, Map.of("transactional.id", "power", "transaction.timeout.ms", PATIENCE_MS));
    try (var outside =
        KafkaClients.consumer(bootstrap, Map.of("group.id", transactionalCommits.group()))) {
      transactionalGroup = outside.groupMetadata();
    }

    accepting = new Repeated("the share group", this::accept);
    consuming = new Repeated("the consumer group", this::consume);
    transacting = new Repeated("the transactional producer", this::transact);
    producing = producing(producer, records);
  }

  static Producer<String, String> patientProducer(String bootstrap, Map<String, String> settings) {
    var all = new HashMap<>(settings);
    all.put("delivery.timeout.ms", PATIENCE_MS);
    all.put("max.block.ms", PATIENCE_MS);
    return KafkaClients.producer(bootstrap, all);
  }

  static Repeated producing(Producer<String, String> producer, NumberedRecords records) {
    return new Repeated(
        "the producer",
        () -> {
          records.expect(records.send(producer, RECORDS_AT_ONCE));
          return true;
        });
  }

  private boolean transact() throws Exception {
    if (holdsCommits) {
      return false;
    }
    if (transactionCount == 0) {
      transactional.initTransactions();
    }
    long number = ++transactionCount;
    var partition = new TopicPartition(TRANSACTIONS, transactionCount % PARTITIONS);
    transactional.beginTransaction();
    Map<Integer, Place> places = transactionalRecords.send(transactional, RECORDS_AT_ONCE);
    transactional.sendOffsetsToTransaction(
        Map.of(partition, new OffsetAndMetadata(number)), transactionalGroup);
    if (number % ABORT_EVERY == 0) {
      transactional.abortTransaction();
      return false;
    }
    transactionalCommits.tried().put(partition, number);
    transactional.commitTransaction();
    transactionalCommits.acknowledged().put(partition, number);
    transactionalRecords.expect(places);
    return true;
  }

  private boolean consume() {
    for (var record : member.poll(POLL)) {
      int number = Integer.parseInt(record.key());
      int first = readByMember.computeIfAbsent(Place.of(record), _ -> number);
      assertEquals(first, number, () -> "the record at " + Place.of(record));
    }
    if (holdsCommits || member.assignment().isEmpty()) {
      return false;
    }
    var partition = new TopicPartition(queue.name, commitCount++ % PARTITIONS);
    long offset = member.position(partition);
    memberCommits.tried().merge(partition, offset, Math::max);
    try {
      member.commitSync(Map.of(partition, new OffsetAndMetadata(offset)));
    } catch (CommitFailedException | RebalanceInProgressException sessionExpired) {
      return false;
    }
    memberCommits.acknowledged().put(partition, offset);
    return true;
  }

  private boolean accept() {
    var polled = shareMember.poll(POLL);
    for (var record : polled) {
      Place place = Place.of(record);
      assertFalse(accepted.contains(place), () -> place + " is delivered after its accept");
      delivered.add(place);
      shareMember.acknowledge(record, AcknowledgeType.ACCEPT);
    }
    int before = accepted.size();
    shareMember
        .commitSync()
        .forEach(
            (partition, error) -> {
              if (error.isEmpty()) {
                polled.records(partition.topicPartition()).forEach(r -> accepted.add(Place.of(r)));
              }
            });
    return accepted.size() > before;
  }

  /** Waits until each client has got new acknowledgements, the producer a random number of them. */
  public void awaitProgress(Random random) {
    Map<Repeated, Long> targets = new HashMap<>();
    clients().forEach(client -> targets.put(client, client.successes() + 3));
    clients().forEach(client -> client.awaitSuccesses(targets.get(client)));
    producing.awaitSuccesses(producing.successes() + 1 + random.nextInt(40));
  }

  public void holdCommits() {
    holdsCommits = true;
  }

  /** Compares the groups' offsets with the acknowledged commits, and lets commits go on. */
  public void checkCommits() {
    check(memberCommits);
    check(transactionalCommits);
    holdsCommits = false;
  }

  private void check(Commits commits) {
    Map<TopicPartition, Long> acknowledged = Map.copyOf(commits.acknowledged());
    Map<TopicPartition, OffsetAndMetadata> found;
    // A consumer waits for an open transaction's offset; the admin client would leave it out.
    try (var consumer = KafkaClients.consumer(bootstrap, Map.of("group.id", commits.group()))) {
      found = consumer.committed(acknowledged.keySet());
    }
    acknowledged.forEach(
        (partition, offset) -> {
          OffsetAndMetadata stored = found.get(partition);
          assertTrue(
              stored != null
                  && stored.offset() >= offset
                  && stored.offset() <= commits.tried().get(partition),
              "%s has committed %d for %s, and has %s"
                  .formatted(commits.group(), offset, partition, stored));
        });
  }

  /** Ends the load, and compares the topics with all that the clients were told. */
  public void finishAndCheck() throws Exception {
    producing.finish();
    transacting.finish();
    assertEquals(Differences.NONE, records.compare(bootstrap), "records");
    assertEquals(Differences.NONE, transactionalRecords.compare(bootstrap), "transactions");

    Map<Integer, Place> acknowledged = records.acknowledged();
    accepting.await("gets all records", () -> delivered.containsAll(acknowledged.values()));
    accepting.finish();
    consuming.await("gets all records", () -> readByMember.size() >= acknowledged.size());
    consuming.finish();
    readByMember.forEach(
        (place, number) -> assertEquals(acknowledged.get(number), place, "record " + number));
    checkCommits();
  }

  public String summary() {
    return "%d records, %d transactions, %d commits and %d accepts"
        .formatted(
            records.acknowledged().size(),
            transacting.successes(),
            consuming.successes(),
            accepted.size());
  }

  private List<Repeated> clients() {
    return List.of(producing, transacting, consuming, accepting);
  }

  @Override
  public void close() {
    clients().forEach(Repeated::close);
    producer.close(Duration.ZERO);
    transactional.close(Duration.ZERO);
    member.close(CloseOptions.timeout(Duration.ZERO));
    queue.close();
  }
}
