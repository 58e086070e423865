package io.gofka.system.transaction;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.gofka.broker.api.group.FindCoordinatorHandler;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.common.Loggers;
import io.gofka.support.InLongRuns;
import io.gofka.testing.GofkaCluster;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A cluster without transactions, as after an upgrade, says how to get them. */
@InLongRuns
class TransactionsSwitchedOffTest {
  private static final String REMEDY = "kafka-features.sh upgrade --feature transaction.version=2";

  private static GofkaCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = GofkaCluster.start();
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
      var off = new FeatureUpdate((short) 0, UpgradeType.SAFE_DOWNGRADE);
      admin
          .updateFeatures(
              Map.of("transaction.version", off, "gofka.version", off), new UpdateFeaturesOptions())
          .all()
          .get();
    }
    cluster.kill(1); // After its start, the broker certainly knows the new level.
    cluster.restart(1);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void logNamesTheProducerAndTheRemedy() {
    List<String> lines = new CopyOnWriteArrayList<>();
    var appender =
        new AppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
          }
        };
    appender.start();
    Logger log = (Logger) Loggers.of(FindCoordinatorHandler.class);
    log.setLevel(Level.INFO);
    log.addAppender(appender);
    Map<String, Object> settings =
        Map.of("bootstrap.servers", cluster.bootstrap(), "transactional.id", "shop");
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      var refused = assertThrows(KafkaException.class, producer::initTransactions);
      assertTrue(refused.getMessage().contains(REMEDY), refused.getMessage());
    } finally {
      log.detachAppender(appender);
      log.setLevel(null);
    }
    assertTrue(
        lines.stream().anyMatch(line -> line.contains("producer-shop") && line.contains(REMEDY)),
        lines::toString);
  }

  @Test
  void ownClientNamesTheRemedy() {
    try (Gofka kafka = Gofka.connect(cluster.bootstrap())) {
      assertNamesRemedy(kafka.admin().transactions());
      assertNamesRemedy(kafka.transaction("shop", tx -> Uni.createFrom().voidItem()));
    }
  }

  private static void assertNamesRemedy(Uni<?> call) {
    var refused = assertThrows(GofkaException.Refused.class, () -> call.await().atMost(LIMIT));
    assertTrue(refused.getMessage().contains(REMEDY), refused.getMessage());
  }
}
