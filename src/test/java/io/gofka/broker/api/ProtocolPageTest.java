package io.gofka.broker.api;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.docs.MarkdownTable;
import io.gofka.log.message.LogDirs;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.ApiKey;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Holds the tables of APIs in docs/protocol.md against the handlers that are registered. */
class ProtocolPageTest {
  private static final Path PAGE = Path.of("docs/protocol.md");

  /** What a missing API belongs to, by a part of its name; the first one that fits. */
  private static final Map<String, String> FEATURES = new LinkedHashMap<>();

  static {
    FEATURES.put("Txn", "transactions");
    FEATURES.put("Transactions", "transactions");
    FEATURES.put("Acls", "ACLs");
    FEATURES.put("Share", "share groups");
    FEATURES.put("StreamsGroup", "streams groups");
    FEATURES.put("ConsumerGroup", "the new group protocol (KIP-848)");
  }

  private final Vertx vertx = Vertx.vertx();
  private final BrokerContext context =
      new BrokerContext(
          vertx,
          new Bus(vertx),
          1,
          new LogShards(1),
          () -> ClusterImage.EMPTY,
          () -> BrokerConfig.DEFAULTS);

  @AfterEach
  void close() {
    vertx.close();
  }

  @Test
  void pageListsEveryApiWithItsVersionsAndHandler() {
    ApiRegistry brokers = brokers();
    ApiRegistry controllers = ControllerApis.create(context);
    MarkdownTable table = new MarkdownTable("Key", "API", "Versions", "Controllers", "Handled by");
    for (ApiKey key : brokers.keys()) {
      table.row(
          Integer.toString(key.id()),
          key.apiName(),
          versions(key),
          controllers.handler(key).isPresent() ? "yes" : "",
          MarkdownTable.code(brokers.handler(key).orElseThrow().getClass().getSimpleName()));
    }
    table.assertStandsIn(PAGE);
    assertTrue(brokers.keys().containsAll(controllers.keys()));
  }

  @Test
  void pageListsEveryApiOfKafkasBrokersThatIsMissing() {
    ApiRegistry brokers = brokers();
    MarkdownTable table = new MarkdownTable("Key", "Missing API", "Part of");
    Arrays.stream(ApiKey.values())
        .filter(key -> key.onBroker() && brokers.handler(key).isEmpty())
        .forEach(key -> table.row(Integer.toString(key.id()), key.apiName(), feature(key)));
    table.assertStandsIn(PAGE);
  }

  private static String versions(ApiKey key) {
    return key.lowestVersion() == key.highestVersion()
        ? Integer.toString(key.lowestVersion())
        : key.lowestVersion() + "–" + key.highestVersion();
  }

  private static String feature(ApiKey key) {
    return FEATURES.entrySet().stream()
        .filter(feature -> key.apiName().contains(feature.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElseThrow(() -> new AssertionError("nothing is said of " + key));
  }

  private ApiRegistry brokers() {
    LogDirs directories = new LogDirs(List.of(), new TreeMap<>());
    return BrokerApis.create(context, 1, directories);
  }
}
