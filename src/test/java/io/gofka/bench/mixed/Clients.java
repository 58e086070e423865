package io.gofka.bench.mixed;

import io.gofka.support.Hang;
import io.gofka.system.KafkaClients;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Makes Kafka's clients for a user of a cluster. Their timeouts outlast a restart of a node.
 *
 * @param login the settings for TLS and SASL
 */
record Clients(String bootstrap, Map<String, String> login) {
  /**
   * Begins the names of the load's topics, groups and transactional ids, so that ACLs cover them.
   */
  static final String PREFIX = "mixed-";

  /** A wait that takes longer is a hang. It has room for several session timeouts in sequence. */
  static final Duration LIMIT = Hang.LIMIT.multipliedBy(3);

  private static final String LIMIT_MS = Long.toString(LIMIT.toMillis());

  Admin admin() {
    var settings = new HashMap<String, Object>(login);
    settings.put("bootstrap.servers", bootstrap);
    settings.put("default.api.timeout.ms", LIMIT_MS);
    return Admin.create(settings);
  }

  Producer<String, String> producer(Map<String, String> own) {
    var settings = withLogin(own);
    settings.put("delivery.timeout.ms", LIMIT_MS);
    settings.put("max.block.ms", LIMIT_MS);
    settings.put("transaction.timeout.ms", LIMIT_MS);
    settings.put("batch.size", "65536");
    return KafkaClients.producer(bootstrap, settings);
  }

  Consumer<String, String> consumer(Map<String, String> own) {
    var settings = withLogin(own);
    settings.put("isolation.level", "read_committed");
    settings.put("default.api.timeout.ms", LIMIT_MS);
    return KafkaClients.consumer(bootstrap, settings);
  }

  ShareConsumer<String, String> shareConsumer(String group) {
    var settings = new HashMap<String, Object>(login);
    settings.put("bootstrap.servers", bootstrap);
    settings.put("group.id", group);
    settings.put("default.api.timeout.ms", LIMIT_MS);
    return new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
  }

  private Map<String, String> withLogin(Map<String, String> own) {
    var settings = new HashMap<>(login);
    settings.putAll(own);
    return settings;
  }

  /** Unlike {@code Await}, this lets every exception of a client fail the load. */
  static void pollUntil(Supplier<String> what, BooleanSupplier condition, Runnable poll) {
    long startNanos = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - startNanos > LIMIT.toNanos()) {
        throw new AssertionError("not within " + LIMIT.toSeconds() + " s: " + what.get());
      }
      poll.run();
    }
  }
}
