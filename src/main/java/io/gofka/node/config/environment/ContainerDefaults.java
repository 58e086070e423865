package io.gofka.node.config.environment;

import static io.gofka.node.config.GivenSettings.ADVERTISED;
import static io.gofka.node.config.GivenSettings.CONTROLLER_NAMES;
import static io.gofka.node.config.GivenSettings.LISTENERS;
import static io.gofka.node.config.GivenSettings.PROTOCOLS;

import io.gofka.node.config.AdvertisedOnly;
import io.gofka.node.config.GivenSettings;
import io.gofka.node.config.ImageListener;
import io.gofka.node.config.KafkaQuorum;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.Origin;
import io.gofka.node.config.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What Kafka's images do unasked, and a node therefore does only in a container. */
final class ContainerDefaults {
  /** The file that kafka-server-start was given. */
  static final String STARTED_WITH = "GOFKA_KAFKA_CONFIG_PATH";

  /** Where the image's kafka-storage leaves the cluster's id and the first users. */
  private static final String FORMATTED = "/etc/gofka/storage.properties";

  private static final String CONTROLLER = "CONTROLLER";

  private final Environment environment;
  private final GivenSettings given;

  ContainerDefaults(Environment environment, GivenSettings given) {
    this.environment = environment;
    this.given = given;
  }

  private boolean inContainer() {
    return given.find(NodeKeys.CONTAINER_ROOT.name()).isPresent();
  }

  /** Kafka's files of settings; a later one takes precedence. */
  List<Path> files(BitnamiImage bitnami) {
    Stream<String> mounted =
        Stream.of(
                environment.place("/etc/kafka/docker/server.properties"),
                bitnami.mounted("server.properties"),
                environment.place("/mnt/shared/config/server.properties"),
                environment.place("/etc/kafka/kafka.properties"),
                environment.place(FORMATTED))
            .filter(path -> inContainer() && Environment.exists(path));
    return Stream.concat(mounted, environment.get(STARTED_WITH).map(Variable::value).stream())
        .map(Path::of)
        .toList();
  }

  /** Names the cluster file that is mounted at its usual place. */
  void findClusterFile() {
    String place = environment.place("/etc/gofka/cluster-file.yaml");
    if (inContainer() && Environment.exists(place)) {
      given.putIfAbsent(
          new Setting(NodeKeys.CLUSTER_FILE.name(), place, Origin.byDefault(), Setting.Form.YAML));
    }
  }

  void completeListeners() {
    if (inContainer()) {
      listenAtAdvertisedPorts();
      nameListenersOfConfluentLocal();
    }
  }

  /**
   * A single listener PLAINTEXT stays at 9092 and gets a {@link ImageListener#secondPort}, unless
   * the node is a broker with Kafka's settings for its controllers.
   */
  private void listenAtAdvertisedPorts() {
    Optional<Setting> advertised = given.find(NodeConfigReader.KAFKA + ADVERTISED);
    boolean unset =
        given
            .find(NodeConfigReader.KAFKA + LISTENERS)
            .filter(it -> !ImageListener.isDefault(it))
            .isEmpty();
    boolean kafkasBroker =
        given.list(KafkaQuorum.ROLES).equals(List.of("BROKER"))
            && !given.hasKey(
                Set.of(NodeKeys.PEERS.name(), NodeKeys.CONTROLLER_ADDRESS.name())::contains)
            && given.find(NodeKeys.DISCOVERY.name()).isEmpty()
            && environment.get("KAFKA_ADVERTISED_LISTENERS").isPresent();
    if (unset
        && advertised.isPresent()
        && (kafkasBroker || !given.names(ADVERTISED).equals(List.of("PLAINTEXT")))) {
      Setting from = advertised.get();
      given.put(
          new Setting(
              NodeConfigReader.KAFKA + LISTENERS,
              AdvertisedOnly.onAllAddresses(from.value()),
              from.where(),
              from.form()));
    }
  }

  /** That image knows the names CONTROLLER and PLAINTEXT_HOST. */
  private void nameListenersOfConfluentLocal() {
    List<String> names = given.names(LISTENERS);
    boolean mapped = given.kafka(PROTOCOLS).isPresent();
    if (names.contains(CONTROLLER)
        && (!mapped || given.list(KafkaQuorum.ROLES).contains(CONTROLLER))) {
      putDefault(CONTROLLER_NAMES, CONTROLLER);
    }
    if (names.contains("PLAINTEXT_HOST")) {
      putDefault(PROTOCOLS, "PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT");
    }
  }

  private void putDefault(String name, String value) {
    given.putIfAbsent(
        new Setting(NodeConfigReader.KAFKA + name, value, Origin.byDefault(), Setting.Form.YAML));
  }
}
