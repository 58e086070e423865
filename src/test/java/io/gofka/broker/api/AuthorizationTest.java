package io.gofka.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.gofka.backup.api.RestoreApis;
import io.gofka.broker.api.group.GroupBroker;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.coordinator.transaction.TransactionDescription;
import io.gofka.coordinator.transaction.TransactionState;
import io.gofka.log.message.LogDirs;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.mirror.api.MirrorApis;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.vertx.core.Future;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Who may not do something: what each API asks, what it answers, and what it leaves out. */
class AuthorizationTest extends GroupBroker {
  private ApiRegistry apis(RefusingAuthorizer authorizer) {
    var context = broker.context.withAuthorizer(authorizer);
    return RestoreApis.addTo(
        MirrorApis.addTo(
            BrokerApis.create(context, 1, LogDirs.of(directory.toString()), new NoValidation()),
            context),
        context);
  }

  // ---- every API, by the table

  @TestFactory
  Stream<DynamicTest> everyApiAsksBeforeItActs() throws Exception {
    JsonNode table;
    try (InputStream yaml = AuthorizationTest.class.getResourceAsStream("authorization.yaml")) {
      table = MessageText.tree(yaml);
    }
    member("group");
    listOneTransactionalId();
    ClusterImage before = broker.image();
    RefusingAuthorizer authorizer = new RefusingAuthorizer(question -> true);
    ApiRegistry apis = apis(authorizer);
    return apis.keys().stream()
        .map(
            key ->
                DynamicTest.dynamicTest(
                    key.apiName(),
                    () -> {
                      JsonNode row = table.get(key.apiName());
                      assertNotNull(row, "authorization.yaml doesn't say what this API asks");
                      assertRefused(key, apis.handler(key).orElseThrow(), row, authorizer);
                      assertEquals(before, broker.image(), "a refused request changes nothing");
                    }));
  }

  @Test
  void verifyingTheContentOfATieredTopicNeedsRead() throws Exception {
    var authorizer = new RefusingAuthorizer("READ TOPIC clicks"::equals);
    String row =
        """
        request: {topic: clicks, content: true}
        asks: [DESCRIBE CLUSTER kafka-cluster, READ TOPIC clicks]
        refusal: {errorCode: TOPIC_AUTHORIZATION_FAILED}
        """;
    var handler = apis(authorizer).handler(ApiKey.VERIFY_TIER).orElseThrow();
    assertRefused(ApiKey.VERIFY_TIER, handler, new YAMLMapper().readTree(row), authorizer);
  }

  private void listOneTransactionalId() throws Exception {
    var producer = new ProducerIdAndEpoch(7, (short) 0);
    var listed =
        List.of(
            new TransactionDescription(
                "transaction", TransactionState.EMPTY, producer, 1_000, -1, 0, List.of(), ""));
    Bus bus = broker.context.bus();
    broker.loop.run(
        () ->
            bus.serve(
                TransactionAddresses.TRANSACTION_LIST, all -> Future.succeededFuture(listed)));
  }

  private void assertRefused(
      ApiKey key, ApiHandler<?> handler, JsonNode row, RefusingAuthorizer authorizer)
      throws Exception {
    int version = row.has("version") ? row.get("version").intValue() : key.highestVersion();
    ApiMessage request = MessageText.request(key, row.get("request"));
    @SuppressWarnings("unchecked") // The registry binds each key to a handler of its requests.
    ApiMessage response =
        broker.ask((ApiHandler<ApiMessage>) handler, request, version, key::readResponse);
    assertEquals(texts(row.get("asks")), authorizer.questions());
    if (row.has("refusal")) {
      assertEquals(
          row.get("refusal").toPrettyString(),
          MessageText.write(response, List.of("errorMessage", "clusterId")));
    } else {
      assertTrue(row.get("asks").isEmpty(), "the table says how a refusal looks");
    }
  }

  private static List<String> texts(JsonNode list) {
    return StreamSupport.stream(list.spliterator(), false).map(JsonNode::textValue).toList();
  }
}
