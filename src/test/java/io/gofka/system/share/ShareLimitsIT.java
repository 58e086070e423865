package io.gofka.system.share;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.ShareQueue.EXPLICIT;
import static io.gofka.system.ShareQueue.accept;
import static io.gofka.system.ShareQueue.deliveries;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.ShareQueue;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kafka's share consumer at the limits of a broker. */
@InLongRuns
class ShareLimitsIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(
          ShareQueue.quick(BrokerSettings.named("share-limits"))
              .with("group.share.max.share.sessions", "1")
              .with("quota.window.num", "2"));

  @Test
  void memberGetsRecordsOnceAnotherHasEndedItsSession() throws Exception {
    try (var queue = new ShareQueue(FIXTURE.bootstrap()).create(Map.of())) {
      queue.send("a");
      var first = queue.member(EXPLICIT);
      accept(first, 1);
      queue.send("b");
      var second = queue.member(EXPLICIT);
      assertEquals(0, second.poll(Duration.ofSeconds(2)).count());

      first.close();
      assertEquals(List.of("b#1"), deliveries(accept(second, 1)));
    }
  }

  @Test
  void throttlingUsesUpNoDelivery() throws Exception {
    try (var queue = new ShareQueue(FIXTURE.bootstrap()).create(Map.of())) {
      var client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "slow"));
      var rate = new ClientQuotaAlteration.Op("consumer_byte_rate", 10_000.0);
      var change = new ClientQuotaAlteration(client, List.of(rate));
      get(queue.admin.alterClientQuotas(List.of(change)).all());
      for (int batch = 0; batch < 3; batch++) {
        queue.send("x".repeat(25_000));
      }

      var member =
          queue.member(Map.of("share.acknowledgement.mode", "explicit", "client.id", "slow"));
      for (var record : accept(member, 3)) {
        assertEquals(Optional.of((short) 1), record.deliveryCount());
      }
      assertTrue(
          member.metrics().values().stream()
              .filter(metric -> metric.metricName().name().equals("fetch-throttle-time-max"))
              .anyMatch(metric -> (Double) metric.metricValue() > 0));
    }
  }
}
