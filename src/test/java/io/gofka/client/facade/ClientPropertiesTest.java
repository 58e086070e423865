package io.gofka.client.facade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.ClientSettings;
import io.gofka.client.connection.ClientSettings.Pauses;
import io.gofka.client.fetch.FetchSettings;
import io.gofka.client.group.GroupSettings;
import io.gofka.client.send.SendSettings;
import io.gofka.client.transaction.TransactionSettings;
import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.Compression;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;

class ClientPropertiesTest {
  private static ClientConfig read(Map<String, ?> properties) {
    GivenProperties given = new GivenProperties(properties, ClientSecurity.NONE);
    ClientConfig config = ClientProperties.read(given);
    given.refuseMistakes();
    return config;
  }

  private static String refusal(Map<String, ?> properties) {
    return assertThrows(IllegalArgumentException.class, () -> read(properties)).getMessage();
  }

  private static Map<String, ConfigDef.ConfigKey> kafkasSettings() {
    Map<String, ConfigDef.ConfigKey> all =
        new TreeMap<>(AdminClientConfig.configDef().configKeys());
    all.putAll(ConsumerConfig.configDef().configKeys());
    all.putAll(ProducerConfig.configDef().configKeys());
    return all;
  }

  private static List<Property<?>> accepted() {
    return ClientProperties.sections().values().stream()
        .flatMap(List::stream)
        .<Property<?>>map(each -> each)
        .toList();
  }

  @Test
  void withoutPropertiesEveryPartHasItsDefaults() {
    assertEquals(
        new ClientConfig(
            ClientSettings.defaults(),
            SendSettings.defaults(),
            FetchSettings.defaults(),
            GroupSettings.defaults(),
            TransactionSettings.defaults()),
        read(Map.of()));
  }

  @Test
  void bootstrapServersMayOnlyRepeatTheBuildersAddresses() {
    Gofka.Builder builder = Gofka.builder("127.0.0.1:1,127.0.0.1:2");
    for (Object same : List.of("127.0.0.1:2, 127.0.0.1:1", List.of("127.0.0.1:1", "127.0.0.1:2"))) {
      builder.properties(Map.of("bootstrap.servers", same)).connect().close();
    }
    builder.properties(Map.of("bootstrap.servers", "127.0.0.1:1"));
    assertEquals(
        """
        the client can't use these settings:
          bootstrap.servers must have the addresses that the client was given, or be left out""",
        assertThrows(IllegalArgumentException.class, builder::connect).getMessage());
  }

  @Test
  void valuesAreNumbersOrTexts() {
    ClientConfig config =
        read(
            Map.of(
                "client.id", "shop",
                "linger.ms", 20,
                "batch.size", "65536",
                "buffer.memory", 1L << 33,
                "compression.type", "zstd",
                "compression.zstd.level", " 7 ",
                "isolation.level", "read_uncommitted",
                "retry.backoff.ms", 300L));
    assertEquals("shop", config.connections().clientId());
    assertEquals(new Pauses(300, 1000), config.connections().retries());
    assertEquals(20, config.sending().lingerMs());
    assertEquals(65_536, config.sending().batchBytes());
    assertFalse(config.sending().mergesBatches());
    assertEquals(1L << 33, config.sending().bufferBytes());
    assertEquals(new Compression(Codec.ZSTD, 7), config.sending().compression());
    assertEquals(false, config.reading().readCommitted());
  }

  @Test
  void requestKeepsItsOwnPausesUnlessTheUserSetsOthers() {
    assertEquals(new Pauses(10, 250), pauses(Map.of()));
    assertEquals(new Pauses(100, 1_000), pauses(Map.of("retry.backoff.ms", 100)));
    assertEquals(new Pauses(1_000, 1_000), pauses(Map.of("retry.backoff.ms", 5_000)));
    assertEquals(new Pauses(10, 5_000), pauses(Map.of("retry.backoff.max.ms", 5_000)));
  }

  private Pauses pauses(Map<String, Object> properties) {
    return read(properties).connections().backoff().or(10, 250);
  }

  @Test
  void consumersReadOnlyWhatIsCommitted() {
    ClientConfig config = read(Map.of("isolation.level", "read_uncommitted", "fetch.min.bytes", 7));
    assertEquals(true, config.consuming().readCommitted());
    assertEquals(7, config.consuming().minBytes());
  }

  @Test
  void answersMayBeAsLargeAsTheyAreAskedFor() {
    int asked = 400 * 1024 * 1024;
    assertTrue(read(Map.of("fetch.max.bytes", asked)).connections().maxResponseBytes() > asked);
    assertEquals(
        Integer.MAX_VALUE,
        read(Map.of("fetch.max.bytes", Integer.MAX_VALUE)).connections().maxResponseBytes());
  }

  @Test
  void allMistakesAreNamedAtOnceWithWhatToDoInstead() {
    Map<String, Object> wrong = new LinkedHashMap<>();
    wrong.put("linger.sm", 20);
    wrong.put("batch.size", "64k");
    wrong.put("group.id", "billing");
    wrong.put("acks", "1");
    wrong.put("ssl.engine.factory.class", "x.Y");
    wrong.put("request.timeout.ms", null);
    wrong.put("fetch.max.wait.ms", 1.5);
    wrong.put("max.in.flight.requests.per.connection", 6);
    wrong.put("compression.type", "rar");
    wrong.put("nonsense", "");
    assertEquals(
        """
        the client can't use these settings:
          acks is always all
          group.id belongs to a consumer: group(name, position)
          linger.sm is unknown; did you mean linger.ms?
          nonsense is unknown
          fetch.max.wait.ms must be a whole number, at least 0, not 1.5
          request.timeout.ms must be a whole number, at least 1, not null
          max.in.flight.requests.per.connection must be a whole number from 1 to 5, not 6
          ssl.engine.factory.class is not supported; tls(context) takes any SSLContext
          batch.size must be a whole number, at least 0, not 64k
          compression.type must be one of none, gzip, snappy, lz4, zstd, not rar""",
        refusal(wrong));
  }

  @Test
  void heartbeatsComeWithinTheSession() {
    String message = refusal(Map.of("session.timeout.ms", 3000));
    assertTrue(
        message.contains("heartbeat.interval.ms must be shorter than session.timeout.ms"), message);
  }

  @Test
  void wrongAddressesAreNamedTogetherWithWrongProperties() {
    String message =
        assertThrows(
                IllegalArgumentException.class,
                () ->
                    Gofka.builder("localhost, :9092").properties(Map.of("linger.ms", -1)).connect())
            .getMessage();
    for (String mistake : List.of("'localhost' must", "' :9092' must", "linger.ms must")) {
      assertTrue(message.contains(mistake), message);
    }
  }

  @Test
  void whatIsAlwaysSoMayBeSaid() {
    read(Map.of("acks", "-1", "enable.idempotence", true, "security.protocol", "plaintext"));
  }

  @Test
  void everySettingOfKafkasClientsIsAcceptedOrHasAnotherPlace() {
    List<String> names = accepted().stream().map(Property::name).toList();
    TreeSet<String> unknown = new TreeSet<>(kafkasSettings().keySet());
    names.forEach(unknown::remove);
    unknown.removeIf(name -> OtherProperties.instead(name).isPresent());
    unknown.removeIf(SecurityProperties::covers);
    unknown.removeIf(name -> name.startsWith("internal."));
    assertEquals(new TreeSet<>(), unknown);

    TreeSet<String> invented = new TreeSet<>(names);
    invented.addAll(OtherProperties.names().keySet());
    invented.removeAll(kafkasSettings().keySet());
    assertEquals(new TreeSet<>(), invented);
  }

  @Test
  void defaultsAreThoseOfKafkaUnlessThereIsAReason() {
    Map<String, String> others = new TreeMap<>();
    for (Property<?> property : accepted()) {
      Object kafkas = kafkasSettings().get(property.name()).defaultValue;
      String text = kafkas == null ? "" : String.valueOf(kafkas);
      if (!text.equals(property.byDefault())) {
        others.put(property.name(), property.byDefault());
      }
    }
    assertEquals(
        Map.of(
            "client.id",
            "gofka",
            "group.protocol",
            "auto",
            "isolation.level",
            "read_committed",
            "sasl.mechanism",
            "",
            "security.protocol",
            ""),
        others);
  }
}
