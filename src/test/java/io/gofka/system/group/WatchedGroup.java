package io.gofka.system.group;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/**
 * A group of Kafka's consumers, each on a thread of its own, and a topic for them. Closing it fails
 * if a partition ever had two owners.
 */
final class WatchedGroup implements AutoCloseable {
  static final Map<String, String> CONSUMER = Map.of("group.protocol", "consumer");
  static final Map<String, String> EAGER = classic("RangeAssignor");
  static final Map<String, String> COOPERATIVE = classic("CooperativeStickyAssignor");

  final String id = KafkaClients.fresh("group");
  final String topic = id + "-topic";
  final Admin admin;
  private final String bootstrap;
  private final int partitions;
  private final Producer<String, String> producer;
  private final List<Member> members = new ArrayList<>();
  private final Map<TopicPartition, Member> owners = new ConcurrentHashMap<>();
  private final List<String> ownedTwice = new CopyOnWriteArrayList<>();
  private final Set<String> sent = new HashSet<>();
  private final Map<String, Integer> timesRead = new ConcurrentHashMap<>();

  WatchedGroup(String bootstrap, int partitions) throws Exception {
    this(bootstrap, partitions, 1);
  }

  WatchedGroup(String bootstrap, int partitions, int replicas) throws Exception {
    this.bootstrap = bootstrap;
    this.partitions = partitions;
    admin = KafkaClients.admin(bootstrap);
    get(admin.createTopics(List.of(new NewTopic(topic, partitions, (short) replicas))).all());
    producer = KafkaClients.producer(bootstrap, Map.of());
  }

  private static Map<String, String> classic(String assignor) {
    return Map.of(
        "partition.assignment.strategy",
        "org.apache.kafka.clients.consumer." + assignor,
        "heartbeat.interval.ms",
        "200");
  }

  /** The arguments of a {@link ForkedMember} of this group. */
  List<String> arguments(String subscription, String... settings) {
    return Stream.concat(
            Stream.of(
                subscription,
                "bootstrap.servers=" + bootstrap,
                "group.id=" + id,
                "auto.offset.reset=earliest",
                "auto.commit.interval.ms=200"),
            Stream.of(settings))
        .toList();
  }

  /**
   * @param more names and values of further settings
   */
  Member join(Map<String, String> protocol, String... more) {
    Member member = new Member(protocol, more);
    member.consumer.subscribe(List.of(topic), member);
    return member.start();
  }

  /** It doesn't commit: Kafka's client retries the commit for a deleted topic for minutes. */
  Member joinByPattern(String pattern) {
    Member member = new Member(CONSUMER, "enable.auto.commit", "false");
    member.consumer.subscribe(new SubscriptionPattern(pattern), member);
    return member.start();
  }

  /** Sends one record to each partition. */
  synchronized void send() {
    for (int partition = 0; partition < partitions; partition++) {
      String value = "v" + sent.size();
      sent.add(value);
      var _ = producer.send(new ProducerRecord<>(topic, partition, null, value));
    }
    producer.flush();
  }

  /** Waits until each record that was sent so far has been read, here or by one of these. */
  void awaitAllRead(ForkedMember... others) {
    Set<String> missing;
    synchronized (this) {
      missing = new HashSet<>(sent);
    }
    Await.until(
        () -> "these are read: " + missing + " by " + members,
        () -> {
          missing.removeAll(timesRead.keySet());
          Stream.of(others).forEach(other -> missing.removeAll(other.values()));
          return missing.isEmpty();
        });
  }

  long readTwice() {
    return timesRead.values().stream().filter(times -> times > 1).count();
  }

  /** Waits until the members have these numbers of partitions, in any order. */
  void awaitShares(Integer... counts) {
    List<Integer> wanted = Stream.of(counts).sorted().toList();
    Await.until(
        () -> "members have " + wanted + " partitions: " + members,
        () -> wanted.equals(members.stream().map(each -> each.owned().size()).sorted().toList()));
  }

  /** Kafka's classic consumer calls its partitions lost if it is closed during a rebalance. */
  void awaitSameGeneration() {
    Await.until(
        () -> "all have finished the last rebalance: " + members,
        () -> members.stream().map(each -> each.generation).distinct().count() == 1);
  }

  ConsumerGroupDescription describe() throws Exception {
    return get(admin.describeConsumerGroups(List.of(id)).all()).get(id);
  }

  void awaitType(GroupType type) {
    Await.until("the group's type is " + type, () -> describe().type() == type);
  }

  void awaitCommitted(long records) {
    Await.until(
        records + " records are committed",
        () ->
            records
                == get(admin.listConsumerGroupOffsets(id).partitionsToOffsetAndMetadata())
                    .values()
                    .stream()
                    .mapToLong(committed -> committed.offset())
                    .sum());
  }

  @Override
  public void close() {
    List<Member> remaining = List.copyOf(members);
    remaining.forEach(Member::leave);
    producer.close();
    admin.close();
    assertEquals(List.of(), ownedTwice);
    remaining.forEach(member -> assertNull(member.failure));
  }

  /** A consumer that commits by itself, also before it gives up a partition. */
  final class Member implements ConsumerRebalanceListener {
    private final Consumer<String, String> consumer;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final List<TopicPartition> takenAway = new CopyOnWriteArrayList<>();
    private final AtomicInteger timesLost = new AtomicInteger();
    private volatile int generation;
    private volatile boolean leaving;
    private volatile RuntimeException failure;

    private Member(Map<String, String> protocol, String... more) {
      Map<String, String> settings = new HashMap<>(protocol);
      settings.put("group.id", id);
      settings.put("enable.auto.commit", "true");
      settings.put("auto.commit.interval.ms", "200");
      settings.put("fetch.max.wait.ms", "100");
      for (int i = 0; i < more.length; i += 2) {
        settings.put(more[i], more[i + 1]);
      }
      consumer = KafkaClients.consumer(bootstrap, settings);
    }

    private Member start() {
      members.add(this);
      new Thread(this::run, "watched-member").start();
      return this;
    }

    private void run() {
      try (consumer) {
        while (!leaving) {
          consumer
              .poll(Duration.ofMillis(50))
              .forEach(record -> timesRead.merge(record.value(), 1, Integer::sum));
          generation = consumer.groupMetadata().generationId();
        }
      } catch (RuntimeException failed) {
        failure = failed;
      } finally {
        owners.values().removeIf(this::equals);
        end.complete(null);
      }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> assigned) {
      for (TopicPartition partition : assigned) {
        Member other = owners.put(partition, this);
        if (other != null && !other.equals(this)) {
          ownedTwice.add(partition.toString());
        }
      }
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
      takenAway.addAll(revoked);
      revoked.forEach(partition -> owners.remove(partition, this));
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> lost) {
      timesLost.incrementAndGet();
      onPartitionsRevoked(lost);
    }

    Set<TopicPartition> owned() {
      return owners.entrySet().stream()
          .filter(owner -> owner.getValue().equals(this))
          .map(Map.Entry::getKey)
          .collect(Collectors.toSet());
    }

    List<TopicPartition> takenAway() {
      return List.copyOf(takenAway);
    }

    /** How often the coordinator has fenced or forgotten this member. */
    int timesLost() {
      return timesLost.get();
    }

    /** Waits until polling fails, and returns the failure. */
    RuntimeException awaitFailure() {
      Await.until("the member fails", end::isDone);
      members.remove(this);
      return failure;
    }

    void leave() {
      leaving = true;
      end.join();
      members.remove(this);
    }

    @Override
    public String toString() {
      return owned() + (failure == null ? "" : " after " + failure);
    }
  }
}
