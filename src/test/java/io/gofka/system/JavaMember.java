package io.gofka.system;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.errors.WakeupException;

/** A member of Kafka's own client, which polls on a thread of its own and commits by itself. */
public final class JavaMember implements GroupShare, AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(50);

  private final Consumer<String, String> consumer;
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private volatile Set<io.gofka.common.TopicPartition> owned = Set.of();
  private volatile Throwable failure;

  public JavaMember(String bootstrap, String group, String topic, Map<String, String> more) {
    Map<String, String> settings = new HashMap<>();
    settings.put("group.id", group);
    if (!"consumer".equals(more.get("group.protocol"))) { // There, the broker chooses it.
      settings.put("heartbeat.interval.ms", "200");
    }
    settings.put("enable.auto.commit", "true");
    settings.put("auto.commit.interval.ms", "200");
    settings.putAll(more);
    consumer = KafkaClients.consumer(bootstrap, settings);
    consumer.subscribe(List.of(topic));
    new Thread(this::run, "java-member").start();
  }

  private void run() {
    try (consumer) {
      while (!Thread.currentThread().isInterrupted()) {
        consumer.poll(POLL);
        owned = ours(consumer.assignment());
      }
    } catch (WakeupException closed) {
      owned = Set.of();
    } catch (RuntimeException failed) {
      failure = failed;
      owned = Set.of();
    } finally {
      end.complete(null);
    }
  }

  private static Set<io.gofka.common.TopicPartition> ours(
      Collection<org.apache.kafka.common.TopicPartition> partitions) {
    return partitions.stream()
        .map(each -> new io.gofka.common.TopicPartition(each.topic(), each.partition()))
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public Set<io.gofka.common.TopicPartition> owned() {
    return owned;
  }

  public Throwable failure() {
    return failure;
  }

  @Override
  public void close() {
    leave();
  }

  public void leave() {
    consumer.wakeup();
    end.join();
  }

  @Override
  public String toString() {
    return "Java " + owned + (failure == null ? "" : " after " + failure);
  }
}
