package io.gofka.node.config;

import static io.gofka.platform.config.BrokerClusterKeys.NODE_ID;
import static io.gofka.platform.config.BrokerNetworkKeys.ADVERTISED_LISTENERS;
import static io.gofka.platform.config.ModernGroupKeys.GROUP_CONSUMER_ASSIGNORS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.GroupConfig;
import io.gofka.platform.config.Listener;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives the same {@code server.properties} to Kafka's broker and to a node. */
@InLongRuns
class KafkaValuesTest {
  private static final String COMBINED =
      """
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@localhost:9093
      controller.listener.names=CONTROLLER
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      """;

  private static final String SASL =
      "listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT"
          + " & inter.broker.listener.name=PLAINTEXT & sasl.enabled.mechanisms=PLAIN"
          + " & sasl.mechanism.inter.broker.protocol=PLAIN & ";

  /** Kafka reads these values, but the part that uses them then fails, or can't do its work. */
  private static final List<String> USELESS =
      List.of(
          "broker\\.(heartbeat\\.interval|session\\.timeout)\\.ms=.*", // Brokers are fenced.
          "metadata\\.log\\.dir=",
          "default\\.replication\\.factor=(0|-.*)",
          "group\\.max\\.session\\.timeout\\.ms=(-.*|\\d{1,4})", // Less than the minimum.
          "group\\.min\\.session\\.timeout\\.ms=2147483647",
          "sasl\\.oauthbearer\\.jwks\\.endpoint\\.refresh\\.ms=(0|-.*)",
          "sasl\\.server\\.max\\.receive\\.size=(0|-2)",
          "socket\\.(send|receive)\\.buffer\\.bytes=(0|-2)",
          "(group\\.share\\.(persister|dlq\\.manager)\\.class\\.name|replica\\.selector\\.class)=(|[a-z.]+|[A-Z.]+)",
          "metric\\.reporters=([a-z.]+|[A-Z.]+)",
          "ssl\\.enabled\\.protocols=(tlsv|TLSV).*");

  /** What Gofka lacks. */
  private static final String LACKING =
      "(remote\\.log\\.storage\\.system|unstable\\..*|controller\\.quorum\\.auto\\.join)\\.enable=TRUE"
          + "|log\\.remote\\.copy\\.lag\\.(ms=-1|.*=[1-9].*)";

  @TempDir Path folder;

  private static String file(String lines) {
    return COMBINED + lines.replace(" & ", "\n");
  }

  private NodeConfig ours(String lines) {
    return new ConfigFiles(folder).read("server.properties", file(lines));
  }

  private static KafkaConfig kafkas(String lines) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(file(lines)));
    KafkaConfig config = KafkaConfig.fromProps(properties, false);
    var _ = new LogConfig(config.extractLogConfigMap());
    return config;
  }

  private static Set<String> values(ConfigDef.ConfigKey key) {
    Set<String> values =
        new TreeSet<>(
            switch (key.type) {
              case INT, LONG, SHORT ->
                  List.of("-2", "-1", "0", "1", "99", "32767", "2147483647", "" + Long.MAX_VALUE);
              case DOUBLE -> List.of("-1", "0", "1", "1.5");
              case BOOLEAN -> List.of("TRUE", "false");
              default -> List.of("");
            });
    if (key.hasDefault() && key.defaultValue != null) {
      String text =
          key.defaultValue instanceof Class<?> type
              ? type.getName()
              : ConfigDef.convertToString(key.defaultValue, key.type);
      values.addAll(List.of(text, text.toLowerCase(Locale.ROOT), text.toUpperCase(Locale.ROOT)));
    }
    return values;
  }

  @Test
  void everyValueThatKafkaTakesIsTakenUnlessItIsUselessOrAsksForWhatIsLacking() {
    List<String> onlyKafkas = new ArrayList<>();
    for (ConfigDef.ConfigKey key : AbstractKafkaConfig.CONFIG_DEF.configKeys().values()) {
      for (String value : values(key)) {
        String line = key.name + "=" + value;
        boolean excused = line.matches(LACKING) || USELESS.stream().anyMatch(line::matches);
        if (!excused && isOfItsType(key, value) && !weTake(line) && kafkaTakes(line)) {
          onlyKafkas.add(line);
        }
      }
    }
    assertEquals(List.of(), onlyKafkas);
  }

  private static boolean isOfItsType(ConfigDef.ConfigKey key, String value) {
    try {
      Object parsed = ConfigDef.parseType(key.name, value, key.type);
      Optional.ofNullable(key.validator).ifPresent(rule -> rule.ensureValid(key.name, parsed));
      return true;
    } catch (ConfigException refused) {
      return false;
    }
  }

  private boolean weTake(String line) {
    try {
      return ours(line) != null;
    } catch (ConfigMistakesException refused) {
      return false;
    }
  }

  private static boolean kafkaTakes(String line) {
    try {
      return kafkas(line) != null;
    } catch (IOException | RuntimeException refused) {
      return false;
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "advertised.listeners=PLAINTEXT://kafka:0",
        "listeners=PLAINTEXT://[fe80::1%eth0]:9092,CONTROLLER://:9093",
        "listeners=PLAINTEXT://::1:9092,CONTROLLER://:9093",
        "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:plaintext,PLAINTEXT:PLAINTEXT,",
        "max.connections.per.ip.overrides=127.0.0.1:5,",
        "listener.name.plaintext.num.network.threads=2",
        "group.share.assignors=org.apache.kafka.coordinator.group.assignor.SimpleAssignor",
        "ssl.engine.factory.class=org.apache.kafka.common.security.ssl.DefaultSslEngineFactory",
        "ssl.secure.random.implementation=SHA1PRNG & ssl.provider=SunJSSE & ssl.protocol=TLSv1",
        "ssl.enabled.protocols=TLSv1.2,TLSv1.1,TLSv1 & ssl.trustmanager.algorithm=X509",
        "ssl.keystore.type=JCEKS",
        "kafka.metrics.polling.interval.secs=5 & kafka.metrics.reporters=",
        "broker.rack=\"row #1\""
      })
  void whatKafkaTakesIsTaken(String lines) {
    assertTrue(kafkaTakes(lines));
    assertEquals(1, ours(lines).kafka().get(NODE_ID));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "confluent.support.metrics.enable=false",
        "confluent.license.topic.replication.factor=1",
        "confluent.metadata.topic.replication.factor=1",
        "confluent.schema.registry.url=http://registry:8081",
        "confluent.metrics.reporter.sasl.jaas.config=anything",
        "confluent.tier.feature=false",
        "confluent.http.server.listeners=",
        "password.encoder.secret=hunter2",
        "group.share.enable=true",
        "group.coordinator.new.enable=true",
        "auto.include.jmx.reporter=false",
        "metrics.jmx.exclude=.*",
        "max.request.size=1000",
        "log.message.timestamp.difference.max.ms=5",
        "super.users=User:admin",
        SASL + "listener.name.plaintext.security.protocol=SASL_PLAINTEXT",
        "listener.name.plaintext.ssl.client.auth=required",
        "listener.name.controller.sasl.enabled.mechanisms=PLAIN",
      })
  void whatKafkaIgnoresIsNamedInANote(String lines) {
    String name = lines.replaceFirst(".* & ", "").replaceFirst("=.*", "");

    String notes = ours(lines).notes().toString();

    assertTrue(kafkaTakes(lines));
    assertTrue(notes.contains(name), notes);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "confluent.metadata.server.listeners=http://0.0.0.0:8090",
        "confluent.authorizer.access.rule.providers=CONFLUENT",
        "confluent.tier.enable=true",
        "confluent.http.server.listeners=http://0.0.0.0:8090",
        "ldap.java.naming.provider.url=ldap://directory",
        "zookeeper.metadata.migration.enable=true",
        "control.plane.listener.name=PLAINTEXT",
        "delegation.token.master.key=hunter2",
        "advertised.host.name=kafka",
        "security.protocol=SASL_SSL",
        "sasl.mechanism=PLAIN",
        "allow.everyone.if.no.acl.found=false",
        "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:SSL,PLAINTEXT:PLAINTEXT",
        SASL + "listener.name.controller.security.protocol=SASL_PLAINTEXT"
      })
  void whatIsAboutAccessOrDataAndIsNotFollowedIsRefusedByName(String lines) {
    String name = lines.replaceFirst(".* & ", "").replaceFirst("=.*", "");

    List<String> mistakes = new ConfigFiles(folder).mistakes("server.properties", file(lines));

    assertTrue(mistakes.get(0).contains(name), mistakes::toString);
    assertTrue(!mistakes.get(0).matches(".*(hunter2|no such broker).*"), mistakes::toString);
  }

  @Test
  void usersThatNoListenerAsksForAreNamedInANote() {
    String notes =
        ours("sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required"
                + " user_a=\"b\";")
            .notes()
            .toString();

    assertTrue(notes.contains("no listener offers PLAIN"), notes);
  }

  @ParameterizedTest
  @CsvSource({"log.retention.ms=-2", "log.retention.minutes=-7", "log.retention.hours=2147483647"})
  void retentionIsKafkas(String line) throws IOException {
    assertEquals(
        kafkas(line).logRetentionTimeMillis(),
        TopicConfig.of(ours(line).kafka(), Map.of()).get(TopicConfigs.RETENTION_MS));
  }

  @Test
  void advertisedListenerWithoutAHostHasTheNameOfTheMachine() throws IOException {
    Path hosts =
        Files.writeString(
            folder.resolve("hosts"),
            "127.0.0.1 broker.example localhost " + InetAddress.getLocalHost().getHostName());
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    List<String> command =
        Java.onClassPath(classPath, "64m", Advertised.class.getName(), List.of(folder.toString()));
    command.add(1, "-Djdk.net.hosts.file=" + hosts);

    ForkedProcess.Result result = ForkedProcess.run(command, Hang.LIMIT);

    assertEquals(
        List.of(new Listener("PLAINTEXT", "broker.example", 19092)).toString(),
        result.out(),
        result.all());
  }

  /** Needs its own JVM, because the machine's canonical name is localhost in the tests' JVM. */
  static final class Advertised {
    public static void main(String[] args) {
      NodeConfig config =
          new ConfigFiles(Path.of(args[0]))
              .read("server.properties", file("advertised.listeners=PLAINTEXT://:19092"));
      System.out.print(config.kafka().find(ADVERTISED_LISTENERS).orElseThrow());
    }
  }

  @Test
  void brokerMayAdvertiseTheControllersListenerThatItDoesNotHave() {
    assertEquals(
        List.of(),
        BrokerConfigs.validate(
            Map.of(
                "controller.listener.names", "CONTROLLER",
                "advertised.listeners", "PLAINTEXT://a:1,CONTROLLER://a:2")));
  }

  @Test
  void assignorsMayBeNamedByKafkasClasses() throws IOException {
    String line =
        "group.consumer.assignors=org.apache.kafka.coordinator.group.assignor.RangeAssignor,uniform";
    BrokerConfig config = ours(line).kafka();

    assertEquals(
        kafkas(line).groupCoordinatorConfig().consumerGroupAssignors().stream()
            .map(assignor -> assignor.name())
            .toList(),
        new GroupConfig(Map.of(), config).broker().get(GROUP_CONSUMER_ASSIGNORS));
  }
}
