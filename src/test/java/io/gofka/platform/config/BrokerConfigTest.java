package io.gofka.platform.config;

import static io.gofka.platform.config.BrokerClusterKeys.NODE_ID;
import static io.gofka.platform.config.BrokerClusterKeys.NUM_PARTITIONS;
import static io.gofka.platform.config.BrokerLogKeys.LOG_SEGMENT_BYTES;
import static io.gofka.platform.config.BrokerLogKeys.LOG_SEGMENT_DELETE_DELAY_MS;
import static io.gofka.platform.config.BrokerLogKeys.MESSAGE_MAX_BYTES;
import static io.gofka.platform.config.BrokerNetworkKeys.ADVERTISED_LISTENERS;
import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;
import static io.gofka.platform.config.BrokerNetworkKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BrokerConfigTest {
  @Test
  void everySettingHasAValueUnlessItHasNoDefault() {
    for (ConfigKey<?> key : BrokerConfigs.KEYS.keys()) {
      assertEquals(
          key.defaultText().isPresent(), BrokerConfig.DEFAULTS.find(key).isPresent(), key.name());
    }
    assertThrows(
        IllegalArgumentException.class,
        () -> BrokerConfig.DEFAULTS.get(BrokerClusterKeys.BROKER_RACK));
  }

  @Test
  void everyKeyReadsTheSettingOfItsName() {
    for (ConfigKey<?> key : BrokerConfigs.KEYS.keys()) {
      String other = key.allows("7") ? "7" : "3000000";
      if ((key.type() == ConfigType.INT || key.type() == ConfigType.LONG) && key.allows(other)) {
        Object value = BrokerConfig.of(Map.of(key.name(), other)).get(key);
        assertEquals(other, value.toString(), key.name());
      }
    }
  }

  @Test
  void keyOfAnotherKindOfResourceIsRefusedAlthoughItHasTheSameName() {
    assertThrows(
        IllegalArgumentException.class,
        () -> BrokerConfig.DEFAULTS.find(TopicConfigs.MIN_INSYNC_REPLICAS));
    assertThrows(
        IllegalArgumentException.class,
        () -> TopicConfig.DEFAULTS.find(BrokerClusterKeys.MIN_INSYNC_REPLICAS));
  }

  @ParameterizedTest
  @CsvSource({
    "'',604800000",
    "log.retention.hours=1,3600000",
    "log.retention.hours=1 log.retention.minutes=2,120000",
    "log.retention.hours=1 log.retention.minutes=2 log.retention.ms=3,3",
    "log.retention.hours=1 log.retention.minutes=-1,-1",
    "log.retention.ms=-1,-1",
    "log.retention.hours=-1,-1"
  })
  void retentionInMsGoesBeforeMinutesAndMinutesBeforeHours(String set, long ms) {
    Map<String, String> values = new HashMap<>();
    for (String setting : set.isEmpty() ? new String[0] : set.split(" ", -1)) {
      values.put(setting.split("=", -1)[0], setting.split("=", -1)[1]);
    }
    BrokerConfig broker = BrokerConfig.of(values);
    assertEquals(ms, TopicConfig.of(broker, Map.of()).get(TopicConfigs.RETENTION_MS));
  }

  @Test
  void alteredForThisBrokerGoesBeforeAlteredForAllAndThatBeforeTheFile() {
    BrokerConfig file = BrokerConfig.of(Map.of("message.max.bytes", "1"));
    assertEquals(1, file.get(MESSAGE_MAX_BYTES));
    assertEquals(2, dynamic(file, "2", null).get(MESSAGE_MAX_BYTES));
    assertEquals(3, dynamic(file, "2", "3").get(MESSAGE_MAX_BYTES));
    assertEquals(1, dynamic(file, "2", "3").withDynamic(Map.of(), Map.of()).get(MESSAGE_MAX_BYTES));
    assertEquals(
        3, TopicConfig.of(dynamic(file, "2", "3"), Map.of()).get(TopicConfigs.MAX_MESSAGE_BYTES));
  }

  private static BrokerConfig dynamic(BrokerConfig file, String forAll, String forThis) {
    return file.withDynamic(
        Map.of("message.max.bytes", forAll),
        forThis == null ? Map.of() : Map.of("message.max.bytes", forThis));
  }

  @Test
  void idThatTheClusterGaveIsToldAsIfItStoodInTheFile() {
    BrokerConfig config = BrokerConfig.of(Map.of("log.retention.hours", "3")).withNodeId(7);
    assertEquals(7, config.get(NODE_ID));
    assertEquals(Optional.of("7"), config.setText("node.id"));
    assertEquals(Optional.of("3"), config.setText("log.retention.hours"));
  }

  @Test
  void storedSettingsThatAreNotAllowedDoNotHoldAndAreTold() {
    BrokerConfig config =
        BrokerConfig.DEFAULTS.withDynamic(
            Map.of("num.partitions", "9", "log.segment.bytes", "1"),
            Map.of("super.users", "User:me", "nobody", "1"));
    assertEquals(1, config.get(NUM_PARTITIONS));
    assertEquals(1 << 30, config.get(LOG_SEGMENT_BYTES));
    assertEquals(
        Set.of("super.users", "log.segment.bytes", "num.partitions"),
        config.refusedDynamicValues().stream().map(ConfigError::key).collect(Collectors.toSet()));
  }

  @Test
  void settingsThatAskForNothingAreAcceptedWithoutEffectBeforeTheStart() {
    Map<String, String> brought =
        Map.of(
            "security.inter.broker.protocol", "PLAINTEXT",
            "ssl.keystore.type", "PEM",
            "controller.socket.timeout.ms", "30000",
            "remote.log.storage.manager.class.name", "some.Storage",
            "rsm.config.secret", "hunter2",
            "file.delete.delay.ms", "1000",
            "retention.ms", "1");
    assertEquals(List.of(), BrokerConfigs.validate(brought));
    BrokerConfig config = BrokerConfig.of(brought);
    assertEquals(brought.keySet(), config.settingsWithoutEffect().keySet());
    assertEquals(
        TopicConfig.DEFAULTS.get(TopicConfigs.RETENTION_MS),
        TopicConfig.of(config, Map.of()).get(TopicConfigs.RETENTION_MS));
    assertEquals(60_000, config.get(LOG_SEGMENT_DELETE_DELAY_MS));
  }

  @ParameterizedTest
  @CsvSource({
    "principal.builder.class,a.B,loads no classes",
    "ssl.provider,Other,SunJSSE",
    "sasl.enabled.mechanism,PLAIN,no such security setting",
    "remote.log.storage.system.enable,true,gofka.remote.bucket",
    "remote.log.reader.threads,many,a whole number",
    "controller.quorum.voters,1@localhost:9093,server.cluster.peers",
    "metric.reporters,a.B,loads no classes",
    "create.topic.policy.class.name,a.B,gofka.topic.policy.name.pattern",
    "gofka.topic.policy.name.pattern,(?!test).*,no lookaround",
    "group.streams.topology.description.plugin.class,a.B,remove the setting",
    "metadata.log.dir,/m,server.data_dir",
    "listener.name.x.ssl.engine.factory.class,a.B,loads no classes",
    "listener.name.x.plain.sasl.jaas.config,secret,PlainLoginModule",
    "listener.name.x.connections.max.idle.ms,5,only connection limits and the settings",
    "zookeeper.connect,z,Kafka 4"
  })
  void settingsThatAskForWhatIsMissingAreRefusedWithTheReason(
      String name, String value, String reason) {
    List<ConfigError> errors = BrokerConfigs.validate(Map.of(name, value));
    assertEquals(1, errors.size());
    assertTrue(errors.get(0).message().contains(reason), errors.get(0).message());
  }

  @ParameterizedTest
  @CsvSource({
    "gofka.topic.policy.min.replication.factor",
    "gofka.topic.policy.min.insync.replicas"
  })
  void ruleMayNotAskForMoreReplicasThanATopicMayHave(String rule) {
    String most = "gofka.topic.policy.max.replication.factor";
    assertEquals(List.of(), BrokerConfigs.validate(Map.of(rule, "2", most, "2")));
    assertEquals(
        List.of(rule),
        BrokerConfigs.validate(Map.of(rule, "3", most, "2")).stream()
            .map(ConfigError::key)
            .toList());
  }

  @Test
  void staticSettingsThatAreNotAllowedAreRefused() {
    assertThrows(
        IllegalArgumentException.class, () -> BrokerConfig.of(Map.of("num.partitions", "0")));
    assertEquals(1, BrokerConfigs.validate(Map.of("num.partitions", "0")).size());
    assertEquals(
        2, BrokerConfigs.validate(Map.of("num.partitions", "0", "num.partition", "1")).size());
  }

  @ParameterizedTest
  @CsvSource({
    "PLAINTEXT://127.0.0.1:9092,PLAINTEXT,127.0.0.1,9092",
    "PLAINTEXT://:9092,PLAINTEXT,'',9092",
    "plaintext://host.example:0,PLAINTEXT,host.example,0",
    "PLAINTEXT://[::1]:9092,PLAINTEXT,::1,9092",
    "PLAINTEXT://[]:9092,PLAINTEXT,'',9092"
  })
  void listenersAreReadAsKafkaWritesThem(String text, String name, String host, int port) {
    assertEquals(
        List.of(new Listener(name, host, port)),
        BrokerConfig.of(Map.of("listeners", text)).get(LISTENERS));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PLAINTEXT://127.0.0.1:9092,SSL://[::1]:9092",
        "PLAINTEXT://[::1]:9092,SSL://127.0.0.1:9092",
        "PLAINTEXT://127.0.0.1:9092,SSL://127.0.0.2:9092",
        "PLAINTEXT://[::1]:9092,SSL://[::2]:9092",
        "PLAINTEXT://127.0.0.1:9092,SSL://[::1]:9092,SASL_SSL://[::2]:9092",
        "PLAINTEXT://127.0.0.1:9092,SSL://[::1]:9092,SASL_SSL://host:9092",
        "PLAINTEXT://one:9092,SSL://other:9092",
        "PLAINTEXT://:9092,SSL://127.0.0.1:9092",
        "PLAINTEXT://127.0.0.1:0,SSL://127.0.0.1:0",
        "PLAINTEXT://127.0.0.1:9092,PLAINTEXT://[::1]:9092"
      })
  void listenersShareAPortAsTheyMayInKafka(String text) {
    List<String> entries = List.of(text.split(","));
    assertEquals(
        isAccepted(() -> AbstractKafkaConfig.listenerListToEndPoints(entries, PROTOCOLS)),
        isAccepted(() -> Listener.parse(entries)),
        "to listen at");
    assertEquals(
        isAccepted(() -> AbstractKafkaConfig.listenerListToEndPoints(entries, PROTOCOLS, false)),
        isAccepted(() -> Listener.parseAdvertised(entries)),
        "to advertise");
  }

  private static final Map<ListenerName, SecurityProtocol> PROTOCOLS =
      Stream.of(SecurityProtocol.values())
          .collect(Collectors.toMap(ListenerName::forSecurityProtocol, Function.identity()));

  private static boolean isAccepted(Executable reading) {
    try {
      reading.execute();
      return true;
    } catch (Throwable refused) {
      return false;
    }
  }

  @Test
  void addressesOfAllInterfacesNeedAPortOfTheirOwn() {
    String both = "PLAINTEXT://0.0.0.0:9092,SSL://[::1]:9092"; // The first takes IPv6, too.
    assertTrue(BrokerConfigs.check("listeners", both).isPresent());
    assertTrue(BrokerConfigs.check("listeners", both.replaceFirst("9092", "9093")).isEmpty());
  }

  @Test
  void listenerHasItsOwnLimitOrThatOfAll() {
    BrokerConfig config =
        BrokerConfig.of(
            Map.of("max.connections", "9", "listener.name.outside.max.connections", "5"));
    assertEquals(5, config.maxConnectionsOf("OUTSIDE"));
    assertEquals(9, config.maxConnectionsOf("PLAINTEXT"));
    assertTrue(BrokerConfigs.check("listener.name.outside.max.connections", "-1").isPresent());
    assertTrue(BrokerConfigs.check("listener.name.outside.num.partitions", "1").isPresent());
    assertEquals(
        List.of("5"),
        ConfigDescriptions.describe(ConfigResource.broker(1), Map.of(), config).stream()
            .filter(entry -> entry.name().equals("listener.name.outside.max.connections"))
            .map(entry -> entry.value().orElseThrow())
            .toList());
  }

  @Test
  void listenerOfControllersNeedsNoProtocolUnlessTheMapIsSet() {
    String listeners = "PLAINTEXT://127.0.0.1:9092,Controller://127.0.0.1:9093";
    Map<String, String> named =
        Map.of("listeners", listeners, "controller.listener.names", "CONTROLLER");
    assertEquals(List.of(), BrokerConfigs.validate(named));
    assertEquals(Set.of("CONTROLLER"), BrokerConfig.of(named).controllerListenerNames());
    assertEquals(1, BrokerConfigs.validate(Map.of("listeners", listeners)).size());
    assertEquals(
        1,
        BrokerConfigs.validate(
                Map.of(
                    "listeners",
                    listeners,
                    "controller.listener.names",
                    "CONTROLLER",
                    "listener.security.protocol.map",
                    "PLAINTEXT:PLAINTEXT"))
            .size());
    assertEquals(Set.of(), BrokerConfig.of(Map.of()).controllerListenerNames());
  }

  @Test
  void severalListenersMayStandWithNamesOfTheirOwn() {
    Map<String, String> values =
        Map.of(
            "listeners", "PLAINTEXT://127.0.0.1:9092, OUTSIDE://:9093",
            "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,OUTSIDE:PLAINTEXT",
            "advertised.listeners", "OUTSIDE://kafka.example:19093");
    assertEquals(List.of(), BrokerConfigs.validate(values));
    assertEquals(
        Optional.of(List.of(new Listener("OUTSIDE", "kafka.example", 19093))),
        BrokerConfig.of(values).find(ADVERTISED_LISTENERS));
  }

  @Test
  void limitsPerAddressAreReadAddressesWithColonsIncluded() {
    assertEquals(
        Map.of("10.0.0.1", 5, "::1", 0),
        BrokerConfig.of(Map.of("max.connections.per.ip.overrides", "10.0.0.1:5, ::1:0"))
            .get(MAX_CONNECTIONS_PER_IP_OVERRIDES));
  }

  @Test
  void settingsWithoutEffectAreToldWhenSomebodyMadeThem() {
    assertEquals(Map.of(), BrokerConfig.DEFAULTS.settingsWithoutEffect());
    assertEquals(
        Map.of(
            "num.io.threads", "Gofka uses one event loop per two cores instead of these threads"),
        BrokerConfig.of(Map.of("num.io.threads", "3", "num.partitions", "3"))
            .settingsWithoutEffect());
  }
}
