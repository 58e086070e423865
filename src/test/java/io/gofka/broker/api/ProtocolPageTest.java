package io.gofka.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.backup.api.RestoreApis;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.docs.MarkdownTable;
import io.gofka.log.message.LogDirs;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.mirror.api.MirrorApis;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Holds the table of APIs in docs/protocol.md against the handlers that are registered. */
class ProtocolPageTest {
  private static final Path PAGE = Path.of("docs/protocol.md");

  private final Vertx vertx = TestVertx.forTest();
  private final BrokerContext context =
      new BrokerContext(
          vertx,
          new Bus(vertx),
          1,
          new LogShards(1),
          () -> ClusterImage.EMPTY,
          () -> BrokerConfig.DEFAULTS);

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
          MarkdownTable.code(nameOf(brokers.handler(key).orElseThrow())));
    }
    table.assertStandsIn(PAGE);
    assertTrue(brokers.keys().containsAll(controllers.keys()));
  }

  @Test
  void noApiOfKafkasBrokersIsMissing() {
    ApiRegistry brokers = brokers();
    assertEquals(
        List.of(),
        Arrays.stream(ApiKey.values())
            .filter(key -> key.onBroker() && brokers.handler(key).isEmpty())
            .toList());
  }

  /** The compiler doesn't ask for an {@code errorResponse} where the default is impossible. */
  @Test
  @SuppressWarnings("unchecked")
  void everyHandlerHasAnErrorResponse() throws Exception {
    ApiRegistry brokers = brokers();
    var error = new ApiException(ErrorCode.INVALID_REQUEST, "refused");
    for (ApiKey key : brokers.keys()) {
      var handler = (ApiHandler<ApiMessage>) brokers.handler(key).orElseThrow();
      ApiMessage request = MessageText.request(key, MessageText.tree("{}"));
      assertEquals(key.id(), handler.errorResponse(request, error).apiKey(), key.apiName());
    }
  }

  private static String versions(ApiKey key) {
    return key.lowestVersion() == key.highestVersion()
        ? Integer.toString(key.lowestVersion())
        : key.lowestVersion() + "–" + key.highestVersion();
  }

  private ApiRegistry brokers() {
    LogDirs directories = new LogDirs(List.of(), new TreeMap<>());
    return RestoreApis.addTo(
        MirrorApis.addTo(BrokerApis.create(context, 1, directories, new NoValidation()), context),
        context);
  }

  private static String nameOf(ApiHandler<?> handler) {
    return (handler instanceof LazyHandler<?> lazy ? lazy.handler() : handler)
        .getClass()
        .getSimpleName();
  }
}
