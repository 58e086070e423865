package io.gofka.system.share;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.system.ShareQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;

/**
 * A member of a share group in a thread of its own. It releases the records that fail, accepts all
 * others, and notes what it was given and which accepts the broker has confirmed.
 */
final class ShareWorker implements AutoCloseable {
  private static final AtomicLong TURNS = new AtomicLong();

  /**
   * One delivery of a record.
   *
   * @param turn orders the deliveries of all workers by the time of their work
   */
  record Delivery(String value, int count, long turn) {
    static Delivery of(ConsumerRecord<String, String> record) {
      return new Delivery(
          record.value(), record.deliveryCount().orElseThrow(), TURNS.incrementAndGet());
    }

    /** From the text of {@link ShareQueue#deliveries}. */
    static Delivery parse(String text) {
      int mark = text.lastIndexOf('#');
      return new Delivery(text.substring(0, mark), Integer.parseInt(text.substring(mark + 1)), 0);
    }
  }

  final Queue<Delivery> delivered = new ConcurrentLinkedQueue<>();
  final Queue<Delivery> confirmed = new ConcurrentLinkedQueue<>();

  /** What the client has thrown; it is expected to hide all outages. */
  final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();

  /** Number of confirmed commits by partition. */
  final Map<Integer, Integer> commits = new ConcurrentHashMap<>();

  private final Map<String, String> settings;
  private final Predicate<Delivery> fails;
  private final Thread thread;
  private volatile boolean stopping;

  ShareWorker(String bootstrap, String queue, Predicate<String> isPoison) {
    this(bootstrap, queue, ShareQueue.EXPLICIT, delivery -> isPoison.test(delivery.value()));
  }

  /**
   * @param settings of a consumer that acknowledges explicitly
   */
  ShareWorker(
      String bootstrap, String queue, Map<String, String> settings, Predicate<Delivery> fails) {
    this.settings = settings;
    this.fails = fails;
    this.thread = new Thread(() -> run(bootstrap, queue), "share-worker");
    thread.start();
  }

  private void run(String bootstrap, String queue) {
    while (!stopping) {
      try (var member = ShareQueue.subscribe(bootstrap, queue, settings)) {
        while (!stopping) {
          work(member, member.poll(ShareQueue.POLL));
        }
      } catch (RuntimeException failure) {
        failures.add(failure);
      }
    }
  }

  private void work(ShareConsumer<String, String> member, ConsumerRecords<String, String> records) {
    if (records.isEmpty()) {
      return;
    }
    Map<Integer, List<Delivery>> accepted = new HashMap<>();
    for (var record : records) {
      Delivery delivery = Delivery.of(record);
      delivered.add(delivery);
      if (fails.test(delivery)) {
        member.acknowledge(record, AcknowledgeType.RELEASE);
      } else {
        member.acknowledge(record, AcknowledgeType.ACCEPT);
        accepted.computeIfAbsent(record.partition(), first -> new ArrayList<>()).add(delivery);
      }
    }
    member
        .commitSync(LIMIT)
        .forEach(
            (partition, error) -> {
              if (error.isEmpty()) {
                confirmed.addAll(accepted.getOrDefault(partition.partition(), List.of()));
                commits.merge(partition.partition(), 1, Integer::sum);
              }
            });
  }

  /** Lets the current commit end, and stops. */
  void finish() throws InterruptedException {
    stopping = true;
    thread.join(LIMIT.toMillis());
    if (thread.isAlive()) {
      throw new AssertionError("a member hangs at " + List.of(thread.getStackTrace()));
    }
  }

  @Override
  public void close() {
    stopping = true;
    thread.interrupt();
  }
}
