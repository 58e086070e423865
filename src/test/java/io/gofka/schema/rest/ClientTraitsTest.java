package io.gofka.schema.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.node.TestVertx;
import io.gofka.schema.Registry;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.SchemasInMemory;
import io.gofka.schema.Version;
import io.gofka.schema.protobuf.OrderFile;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The form of a Protobuf map follows the client that the headers name. */
class ClientTraitsTest {
  private static final Vertx VERTX = TestVertx.create();

  /** Answers a lookup or a registration with the schema that it was given. */
  private static final Registry ECHO =
      (Registry)
          Proxy.newProxyInstance(
              Registry.class.getClassLoader(),
              new Class<?>[] {Registry.class},
              (proxy, method, given) ->
                  Future.succeededFuture(
                      method.getName().equals("resolveAlias")
                          ? given[0]
                          : new Version("a", 1, 1, (Schema) given[1], false)));

  @AfterAll
  static void stop() {
    VERTX.close().await();
  }

  private static String answer(
      Registry registry, String method, String uri, String header, String value) {
    var headers =
        MultiMap.caseInsensitiveMultiMap().add(header, value).add(RestApi.TAKES_ALL_FIELDS, "true");
    var body = JsonObject.of("schemaType", "PROTOBUF", "schema", OrderFile.fromBuf()).toBuffer();
    Object json =
        RestApi.answer(VERTX, registry, method, uri, body, ClientTraits.of(headers), "").await();
    return ((JsonObject) json).getString("schema");
  }

  @ParameterizedTest
  @CsvSource({
    "Confluent-Client-Version, javascript/1.10.1, true",
    "User-Agent, axios/1.7.3, true",
    "Confluent-Client-Version, python/2.12.0, false",
    "Accept, */*, false"
  })
  void onlyDescriptorsOfNodeJsAreMarked(String header, String value, boolean isMarked) {
    String expected = isMarked ? OrderFile.fromNodeJs() : OrderFile.fromBuf();

    assertEquals(expected, answer(ECHO, "POST", "/subjects/a", header, value));
    assertEquals(expected, answer(ECHO, "POST", "/subjects/a/versions", header, value));
  }

  @ParameterizedTest
  @CsvSource({
    "Confluent-Client-Version, go/2.12.0, true",
    "User-Agent, Go-http-client/1.1, true",
    "User-Agent, Java/17, false"
  })
  void onlyGoGetsWrittenOutEntriesFolded(String header, String value, boolean isFolded) {
    var stored = new SchemasInMemory();
    stored.add("a", SchemaType.PROTOBUF, OrderFile.FROM_JAVA);

    assertEquals(
        (isFolded ? OrderFile.WITH_MAP : OrderFile.FROM_JAVA).replaceAll("\\s", ""),
        answer(stored.registry(), "GET", "/schemas/ids/1", header, value).replaceAll("\\s", ""));
  }
}
