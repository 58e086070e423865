package io.gofka.system;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.system.process.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;

/**
 * An administrator at the default settings, who goes through the life of one topic after the other.
 * Every error is kept: none may come while the cluster works.
 */
public final class AdminLoad implements AutoCloseable {

  private final String bootstrap;
  private final String prefix;
  private final Thread thread;
  private final List<String> errors = new ArrayList<>();
  private final AtomicInteger rounds = new AtomicInteger();
  private final Lock round = new ReentrantLock(true);
  private volatile boolean ended;

  public AdminLoad(String bootstrap, String prefix) {
    this.bootstrap = bootstrap;
    this.prefix = prefix;
    this.thread = new Thread(this::work, prefix + " admin");
    thread.start();
  }

  private void work() {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
      while (!ended) {
        round.lock();
        try {
          doRound(admin);
        } finally {
          round.unlock();
        }
      }
    }
  }

  /** Does something while no call is under way. */
  public void betweenRounds(Runnable action) {
    round.lock();
    try {
      action.run();
    } finally {
      round.unlock();
    }
  }

  /** Ends at the first failed step: a later step would wait in vain for its effect. */
  private void doRound(Admin admin) {
    String topic = prefix + "-" + rounds.get();
    String step = "create " + topic;
    try {
      create(admin, topic);
      step = "alter " + topic;
      alter(admin, topic);
      step = "describe " + topic;
      describe(admin, topic);
      step = "list groups";
      KafkaClients.get(admin.listGroups().all());
      step = "delete " + topic;
      KafkaClients.get(admin.deleteTopics(Set.of(topic)).all());
    } catch (Exception | AssertionError failure) {
      synchronized (errors) {
        errors.add(step + ": " + failure);
      }
    }
    rounds.incrementAndGet();
  }

  private static void create(Admin admin, String topic) throws Exception {
    KafkaClients.get(admin.createTopics(List.of(new NewTopic(topic, 1, (short) 3))).all());
  }

  private static void alter(Admin admin, String topic) throws Exception {
    var retention =
        new AlterConfigOp(new ConfigEntry("retention.ms", "1000"), AlterConfigOp.OpType.SET);
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    KafkaClients.get(admin.incrementalAlterConfigs(Map.of(resource, List.of(retention))).all());
    KafkaClients.get(admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(2))).all());
  }

  /** A broker may answer that has yet to hear of the change: then its answer is an older one. */
  private static void describe(Admin admin, String topic) throws Exception {
    Await.until(
        topic + " has two partitions",
        () ->
            KafkaClients.get(admin.describeTopics(Set.of(topic)).allTopicNames())
                    .get(topic)
                    .partitions()
                    .size()
                == 2);
  }

  /** Waits until a whole round has been done from now on. */
  public void awaitProgress() {
    int enough = rounds.get() + 2;
    Await.until(
        () -> "admin calls are answered; errors: " + errors(), () -> rounds.get() >= enough);
  }

  /** Ends after the round that has begun. */
  public List<String> endAndCheck() {
    close();
    return errors();
  }

  private List<String> errors() {
    synchronized (errors) {
      return List.copyOf(errors);
    }
  }

  @Override
  public void close() {
    ended = true;
    try {
      thread.join(LIMIT.toMillis());
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
