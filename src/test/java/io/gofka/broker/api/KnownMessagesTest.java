package io.gofka.broker.api;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Refusals have the words by which people find help for Kafka's, and then the values. */
@InCi
class KnownMessagesTest {
  @RegisterExtension static final TestNode NODE = TestNode.inMemory();

  private static void assertSays(Future<?> answer, String beginning, String detail) {
    String message = assertThrows(ExecutionException.class, answer::get).getCause().getMessage();
    assertTrue(message.startsWith(beginning) && message.contains(detail), message);
  }

  private static Future<Void> create(String topic, Map<String, String> settings) {
    return NODE.admin()
        .createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(settings)))
        .all();
  }

  @Test
  void refusedRecords() throws Exception {
    create("t", Map.of("cleanup.policy", "compact", "max.message.bytes", "200")).get();
    var producer = NODE.producer(Map.of("enable.idempotence", "false"));
    assertSays(
        producer.send(new ProducerRecord<>("t", "k", "v".repeat(300))),
        "Message larger than the max message size the server will accept",
        "max.message.bytes is 200");
    assertSays(
        producer.send(new ProducerRecord<>("t", "v")),
        "Compacted topic cannot accept message without key",
        "give each record a key");
    assertSays(
        producer.send(new ProducerRecord<>("t", 0, 1L << 60, "k", "v")),
        "Timestamp " + (1L << 60) + " of message is out of range",
        "message.timestamp.after.max.ms");
  }

  @Test
  void featuresThatAreSwitchedOff() {
    assertSays(
        create("tiered", Map.of("remote.storage.enable", "true")),
        "Tiered Storage functionality is disabled",
        "gofka.remote.bucket");
    assertSays(
        NODE.admin().describeAcls(AclBindingFilter.ANY).values(),
        "No Authorizer is configured",
        "authorizer.class.name");
  }

  @Test
  void refusedUsersAndQuotas() {
    var weak = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 1);
    assertSays(
        NODE.admin()
            .alterUserScramCredentials(
                List.of(new UserScramCredentialUpsertion("u", weak, "secret")))
            .all(),
        "Too few iterations",
        "from 4096");
    var misspelled =
        new ClientQuotaAlteration(
            new ClientQuotaEntity(Map.of("user", "u")),
            List.of(new ClientQuotaAlteration.Op("rate", 1.0)));
    assertSays(
        NODE.admin().alterClientQuotas(List.of(misspelled)).all(),
        "Invalid configuration key",
        "producer_byte_rate");
  }
}
