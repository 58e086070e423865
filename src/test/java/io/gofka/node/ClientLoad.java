package io.gofka.node;

import io.gofka.support.Hang;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Clients that produce, consume in groups, commit transactions and call HTTP, across restarts. */
final class ClientLoad {
  private static final String TOPIC = "load";

  private final Map<String, Object> settings;
  private final List<Client> clients = new ArrayList<>();
  private volatile boolean isOver;

  private record Client(Thread thread, AtomicLong steps) {}

  /** Counts its steps until the load is over. It is begun again after a failure. */
  private interface Work {
    void run(AtomicLong steps) throws IOException, ExecutionException, InterruptedException;
  }

  /** The node needs fixed ports. */
  ClientLoad(TestNode node) throws Exception {
    node.admin().createTopics(List.of(new NewTopic(TOPIC, 4, (short) 1))).all().get();
    settings =
        node.client(
            Map.of(
                "reconnect.backoff.max.ms",
                50,
                "retry.backoff.ms",
                20,
                "retry.backoff.max.ms",
                50));
    URI page = node.running().page().orElseThrow();
    begin("producer", steps -> produce(Map.of(), steps));
    begin("transactions", steps -> produce(Map.of("transactional.id", TOPIC), steps));
    for (String protocol : List.of("classic", "consumer")) {
      begin(protocol, steps -> consume(protocol, steps));
    }
    for (String path : List.of("/metrics", "/api/v1/views/groups", "/registry/subjects")) {
      begin(path, steps -> get(page.resolve(path), steps));
    }
  }

  private void begin(String name, Work work) {
    AtomicLong steps = new AtomicLong();
    Thread thread = new Thread(() -> repeat(work, steps), name);
    clients.add(new Client(thread, steps));
    thread.start();
  }

  private void repeat(Work work, AtomicLong steps) {
    while (!isOver) {
      try {
        work.run(steps);
      } catch (IOException | ExecutionException | InterruptedException | KafkaException down) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20)); // A client's back-off.
      }
    }
  }

  private Map<String, Object> with(Map<String, ?> more) {
    Map<String, Object> all = new HashMap<>(settings);
    all.putAll(more);
    return all;
  }

  private void produce(Map<String, ?> more, AtomicLong steps)
      throws ExecutionException, InterruptedException {
    boolean isTransactional = more.containsKey("transactional.id");
    try (var producer =
        new KafkaProducer<>(with(more), new StringSerializer(), new StringSerializer())) {
      if (isTransactional) {
        producer.initTransactions();
      }
      for (; !isOver; steps.incrementAndGet()) {
        var record = new ProducerRecord<>(TOPIC, steps.toString(), "value");
        if (isTransactional) {
          producer.beginTransaction();
          producer.send(record);
          producer.commitTransaction();
        } else {
          producer.send(record).get();
        }
      }
    }
  }

  private void consume(String protocol, AtomicLong steps) {
    Map<String, Object> group = with(Map.of("group.id", protocol, "group.protocol", protocol));
    try (var consumer =
        new KafkaConsumer<>(group, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(TOPIC));
      while (!isOver) {
        if (!consumer.poll(Duration.ofMillis(100)).isEmpty()) {
          consumer.commitSync();
          steps.incrementAndGet();
        }
      }
    }
  }

  private static void get(URI address, AtomicLong steps) throws IOException {
    try (InputStream body = address.toURL().openStream()) {
      body.readAllBytes();
      steps.incrementAndGet();
    }
  }

  /** Returns when every client has done a whole step since this call. */
  void awaitProgress() {
    clients.forEach(client -> client.steps.set(0));
    clients.forEach(
        client -> Await.until(client.thread.getName() + " works", () -> client.steps.get() > 1));
  }

  /** The node must run, so that the clients can finish their requests. */
  void end() throws InterruptedException {
    isOver = true;
    for (Client client : clients) {
      client.thread.join(Hang.LIMIT_MS);
    }
  }
}
