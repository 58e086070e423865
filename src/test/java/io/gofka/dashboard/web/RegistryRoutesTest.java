package io.gofka.dashboard.web;

import static io.gofka.dashboard.web.SecuredNode.basic;
import static io.gofka.dashboard.web.SecuredNode.eventually;
import static io.gofka.dashboard.web.TestSite.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.gofka.common.http.RestAddress;
import io.gofka.dashboard.admission.RequestKind;
import io.gofka.node.TestVertx;
import io.gofka.node.login.TestIssuer;
import io.gofka.platform.security.audit.AuditLog;
import io.gofka.schema.Compatibility;
import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.schema.Registry;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.gofka.schema.rest.RegistryAddress;
import io.gofka.schema.rest.RemoteRegistry;
import io.gofka.support.InCi;
import io.gofka.system.process.Ports;
import io.vertx.core.Vertx;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** The REST API of a node that needs a login. Each test has subjects and users of its own. */
@InCi
class RegistryRoutesTest {
  private static final String AUTHORIZATION = "Authorization";
  private static final String ADMIN = basic("admin", "adminadmin");
  private static final int OWN_PORT = Ports.free();
  private static final Logger AUDIT = (Logger) LoggerFactory.getLogger(AuditLog.LOGGER);
  private static final ListAppender<ILoggingEvent> LINES = new ListAppender<>();

  private static Level level;
  private static Vertx vertx;
  private static TestIssuer issuer;
  private static SecuredNode node;

  @BeforeAll
  static void start(@TempDir Path folder) {
    LINES.list = new CopyOnWriteArrayList<>();
    LINES.start();
    level = AUDIT.getLevel();
    AUDIT.setLevel(Level.INFO);
    AUDIT.addAppender(LINES);
    vertx = TestVertx.create();
    issuer = new TestIssuer();
    String more =
        "http.path: /kafka\nhttp.registry_port: %d\nlogin.oauth: {issuer: '%s', audience: kafka}\n";
    node = new SecuredNode(folder, SecuredNode.LOCKED + more.formatted(OWN_PORT, issuer.url()));
    register("admin", "known-value", record("Known", "int"));
  }

  @AfterAll
  static void stop() {
    node.close();
    issuer.close();
    await(vertx.close());
    AUDIT.detachAppender(LINES);
    AUDIT.setLevel(level);
  }

  /** Users other than admin log in by a token. */
  private static HttpResponse<String> as(String user, String method, String path, String body) {
    String login = user.equals("admin") ? ADMIN : "Bearer " + issuer.token(user, 3600);
    return node.send(method, "/registry" + path, body, AUTHORIZATION, login);
  }

  private static String get(String user, String path) {
    return as(user, "GET", path, "").body().replace('"', '\'');
  }

  private static int code(String user, String method, String path, String body) {
    HttpResponse<String> answer = as(user, method, path, body);
    return answer.statusCode() == 200
        ? 200
        : new JsonObject(answer.body()).getInteger("error_code");
  }

  private static JsonObject record(String name, String type) {
    String text = "{'type':'record','name':'%s','fields':[{'name':'f','type':'%s'}]}";
    return JsonObject.of("schema", text.formatted(name, type).replace('\'', '"'));
  }

  private static JsonObject referring(String name, String type, String subject) {
    return record(name, type)
        .put("references", List.of(Map.of("name", type, "subject", subject, "version", 1)));
  }

  private static int register(String user, String subject, JsonObject body) {
    HttpResponse<String> done =
        as(user, "POST", "/subjects/" + subject + "/versions", body.encode());
    assertEquals(200, done.statusCode(), done.body());
    return new JsonObject(done.body()).getInteger("id");
  }

  @Test
  void clientAndServerAgreeOnEveryCall() {
    RestAddress address = RegistryAddress.of("http://admin:adminadmin@127.0.0.1:" + OWN_PORT);
    Registry remote = new RemoteRegistry(vertx, address);
    String name = "all/a b+ü%.proto";
    Optional<String> subject = Optional.of(name);
    Optional<String> rules = Optional.of("{\"domainRules\":[]}");
    Schema schema = new Schema(SchemaType.AVRO, "\"int\"", List.of(), Optional.of("{}"), rules);
    Schema other = Schema.of(SchemaType.AVRO, "\"string\"", List.of());
    OptionalInt none = OptionalInt.empty();

    Version made = await(remote.register(name, schema, true, none, none));
    assertEquals(new Version(name, 1, made.id(), schema, false), made);
    assertEquals(schema, await(remote.schema(made.id())));
    assertEquals(schema, await(remote.schema(schema.guid())));
    assertEquals(List.of(made.id()), await(remote.idsOf(schema.guid())));
    assertEquals(List.of(), await(remote.warnings()));
    assertEquals(made, await(remote.lookup(name, schema, false, false)));
    assertEquals(made, await(remote.version(name, Version.LATEST, false)));
    assertEquals(List.of(name), await(remote.subjects("all/", false)));
    assertEquals(List.of(new SubjectVersion(name, 1)), await(remote.usesOf(made.id(), false)));
    assertEquals(List.of(), await(remote.referencedBy(name, 1)));
    assertEquals(List.of(), await(remote.incompatibilities(name, none, schema, false)));
    assertEquals(1, await(remote.incompatibilities(name, OptionalInt.of(1), other, false)).size());

    Config config =
        new Config(Optional.of(Compatibility.FULL), Optional.of(true), Optional.empty());
    await(remote.setConfig(subject, config));
    assertEquals(config, await(remote.config(subject, false)));
    assertEquals(config, await(remote.deleteConfig(subject)));
    await(remote.setMode(subject, Mode.READONLY, false));
    assertEquals(Mode.READONLY, await(remote.mode(subject, false)));
    assertEquals(Mode.READONLY, await(remote.deleteMode(subject)));

    assertEquals(1, await(remote.deleteVersion(name, 1, false)));
    assertEquals(
        List.of(new Version(name, 1, made.id(), schema, true)),
        await(remote.all("all/", true, false)));
    assertEquals(List.of(1), await(remote.versions(name, true)));
    assertEquals(List.of(1), await(remote.deleteSubject(name, true)));
  }

  @Test
  void listsFollowTheirParameters() {
    for (String stage : List.of("a", "b", "c")) {
      JsonObject metadata = JsonObject.of("properties", Map.of("stage", stage));
      register("admin", "list1", record("Listed", "int").put("metadata", metadata));
    }
    int id = register("admin", ":.:list2", record("Listed", "int"));
    as("admin", "DELETE", "/subjects/list1/versions/latest", "");
    as("admin", "DELETE", "/subjects/list2", "");

    assertEquals("[2]", get("admin", "/subjects/list1/versions?offset=1&limit=1&deleted=True"));
    assertEquals("[3]", get("admin", "/contexts/:.:/subjects/list1/versions/?deletedOnly=true"));
    assertEquals("['list2']", get("admin", "/subjects?subjectPrefix=:*:list&deletedOnly=true"));
    assertEquals("['list2']", get("admin", "/schemas/ids/" + id + "/subjects?deleted=true"));
    assertTrue(get("admin", "/subjects/list1/metadata?key=stage&value=a").contains("'version':1"));
    assertTrue(get("admin", "/subjects/list1/versions/-1/schema").startsWith("{'type':'record'"));
    assertEquals("['.']", get("admin", "/contexts"));
    assertEquals("['AVRO','PROTOBUF','JSON']", get("admin", "/schemas/types"));
  }

  @Test
  void healthChecksAndSmallRoutesAreAnswered() {
    assertTrue(get("admin", "/v1/metadata/id").matches(".*'kafka-cluster':'[^'].*"));
    assertTrue(get("admin", "/v1/metadata/version").startsWith("{'version':"));
    assertEquals("[1]", get("admin", "/subjects/known-value/versions?limit=0"));
    assertEquals(200, code("admin", "DELETE", "/mode", ""));
    String verdict =
        as("admin", "POST", "/compatibility/subjects/no/versions?verbose=true", "{'schema':'['}")
            .body();
    assertTrue(verdict.contains("\"is_compatible\":false") && verdict.contains("Invalid"), verdict);
  }

  @Test
  void referencesAreWrittenOutOnlyInTheFormatResolved() {
    JsonObject sent = referring("Outer", "Known", "known-value");
    String path = "/schemas/ids/" + register("admin", "outer", sent) + "/schema?format=";

    assertEquals(
        sent.getString("schema"), as("admin", "GET", path + "ignore_extensions", "").body());
    assertTrue(get("admin", path + "resolved").contains("'name':'Known'"));
  }

  @Test
  void clientsThatFailOnUnknownFieldsGetNone() {
    String schema = record("Known", "int").encode();
    String path = "/subjects/known-value/versions";

    assertEquals(
        Set.of("id"), new JsonObject(as("admin", "POST", path, schema).body()).fieldNames());
    assertEquals(
        Set.of("subject", "version", "id", "schema"),
        new JsonObject(as("admin", "GET", path + "/1?deleted=true", "").body()).fieldNames());
  }

  @Test
  void metadataWithoutASchemaIsAddedToTheLatestOne() {
    register("admin", "owned", referring("Owned", "Known", "known-value"));
    register(
        "admin", "owned", JsonObject.of("metadata", Map.of("properties", Map.of("team", "a"))));

    String added = get("admin", "/subjects/owned/metadata?key=team&value=a");
    assertTrue(added.contains("'version':2") && added.contains("Owned"), added);
  }

  @Test
  void protobufIsGivenAsTextOrAsItsDescriptor() throws IOException {
    String text = "syntax = \"proto3\"; message Point { int32 x = 1; }";
    int id = register("admin", "Point", JsonObject.of("schemaType", "PROTOBUF", "schema", text));

    String encoded = get("admin", "/schemas/ids/" + id + "/schema?format=serialized");
    FileDescriptorProto file = FileDescriptorProto.parseFrom(Base64.getDecoder().decode(encoded));
    assertEquals("Point", file.getMessageType(0).getName());
    assertTrue(get("admin", "/schemas/ids/" + id + "/schema").contains("message Point"));
  }

  @Test
  void largestSchemasFitIntoRequestsAndLists() {
    for (String name : List.of("Large1", "Large2")) {
      JsonObject schema = new JsonObject(record(name, "int").getString("schema"));
      register(
          "admin", name, JsonObject.of("schema", schema.put("doc", "x".repeat(800_000)).encode()));
    }
    String tooLarge = " ".repeat(RequestKind.SCHEMA.maxBodyBytes() + 1);

    String both = as("admin", "GET", "/schemas?subjectPrefix=Large", "").body();
    assertEquals(2, new JsonArray(both).size());
    assertEquals(413, code("admin", "POST", "/subjects/Large1", tooLarge));
    String deep = "{'schema':'x','metadata':" + "{'a':".repeat(200) + 1 + "}".repeat(201);
    assertEquals(400, code("admin", "POST", "/subjects/Large1", deep));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          GET    | /subjects/nobody/versions         | ""                                 | 40401
          GET    | /subjects/known-value/versions/9  | ""                                 | 40402
          GET    | /schemas/ids/99999                | ""                                 | 40403
          GET    | /subjects/known-value/versions/0  | ""                                 | 42202
          GET    | /subjects/:.other:known/versions  | ""                                 | 42208
          GET    | /subjects?deleted=perhaps         | ""                                 | 400
          GET    | /exporters                        | ""                                 | 404
          DELETE | /subjects                         | ""                                 | 405
          POST   | /subjects/known-value/versions    | [                                  | 400
          POST   | /subjects/known-value/versions    | {}                                 | 42201
          POST   | /subjects/known-value/versions    | {'schema':{}}                      | 422
          POST   | /subjects/known-value/versions    | {'schema':'{}','schemaType':'XML'} | 42201
          POST   | /compatibility/subjects/no/versions/1 | {'schema':'[]'}                | 40402
          PUT    | /config/known-value               | {'compatibility':'SOME'}           | 42203
          PUT    | /config/known-value               | {'alias':'other'}                  | 42205
          PUT    | /config/known-value               | {'compatibilty':'NONE'}            | 42205
          PUT    | /config/known-value               | {'validateFields':true}            | 42205
          PUT    | /config/known-value               | {'defaultRuleSet':7}               | 42205
          POST   | /compatibility/subjects/no/versions | {'schema':'['}                   | 42201
          GET    | /schemas/guids/0-0-0-0-0          | ""                                 | 40403
          DELETE | /mode?recursive=true              | ""                                 | 400
          PUT    | /mode/known-value                 | {}                                 | 42204
          """)
  void mistakesHaveTheirErrorCodes(String method, String path, String body, int expected) {
    assertEquals(expected, code("admin", method, path, body));
  }

  @Test
  void aliasLeadsToItsSubjectButGrantsNoRightAndDeletesNothing() {
    JsonObject first = record("Renamed", "int");
    int id = register("admin", "renamed-value", first);
    assertEquals(200, code("admin", "PUT", "/config/former-value", "{'alias':'renamed-value'}"));

    assertEquals(id, register("admin", "former-value", first));
    register("admin", "former-value", record("Renamed", "long"));
    assertEquals(200, code("admin", "POST", "/subjects/former-value", first.encode()));
    assertEquals(
        "{\"is_compatible\":false}",
        as("admin", "POST", "/compatibility/subjects/former-value/versions/latest", first.encode())
            .body());
    assertEquals(40401, code("admin", "DELETE", "/subjects/former-value", ""));
    assertEquals("[1,2]", get("admin", "/subjects/renamed-value/versions"));

    node.allow("mover", "write", "topic", "former");
    assertEquals(40301, code("mover", "GET", "/subjects/former-value/versions/1", ""));
    assertEquals(40301, code("mover", "POST", "/subjects/former-value/versions", first.encode()));
    node.allow("mover", "write", "topic", "renamed");
    assertEquals(id, register("mover", "former-value", first));

    assertEquals(200, code("admin", "PUT", "/config/former-value", "{'alias':''}"));
    assertEquals(40401, code("admin", "GET", "/subjects/former-value/versions", ""));
  }

  @Test
  void rightsFollowTheTopicAndChangesAreInTheAuditLog() {
    node.allow("writer", "write", "topic", "my-orders");
    node.allow("reader", "read", "topic", "my-orders");
    JsonObject order = record("Order", "int");
    int hidden = register("admin", "secret-value", record("Secret", "int"));
    int id = register("writer", "my-orders-value", order);
    register("writer", "my-orders-value", order);
    register("writer", "my-orders-shop.Order", order);

    assertEquals(200, code("reader", "GET", "/schemas/ids/" + id, ""));
    assertEquals(200, code("reader", "POST", "/subjects/my-orders-value", order.encode()));
    assertEquals(
        "['my-orders-shop.Order','my-orders-value']", get("reader", "/subjects?subjectPrefix=my"));
    assertEquals("[]", get("reader", "/schemas?subjectPrefix=secret"));
    assertEquals("[]", get("stranger", "/subjects"));
    for (String path :
        List.of(
            "/schemas/ids/" + hidden,
            "/warnings",
            "/schemas/guids/"
                + Schema.of(SchemaType.AVRO, record("Secret", "int").getString("schema"), List.of())
                    .guid(),
            "/schemas/ids/" + hidden + "/versions",
            "/subjects/secret-value/versions/1",
            "/subjects/absent-value/versions/1",
            "/config/secret-value")) {
      assertEquals(40301, code("reader", "GET", path, ""), path);
    }
    assertEquals(40301, code("reader", "POST", "/subjects/my-orders-key/versions", order.encode()));
    assertEquals(40301, code("writer", "POST", "/subjects/shop.Order/versions", order.encode()));
    assertEquals(40301, code("writer", "DELETE", "/subjects/my-orders-value", ""));
    assertEquals(40301, code("writer", "PUT", "/config/my-orders-value", "{}"));
    node.allow("writer", "alter_configs", "topic", "my-orders");
    assertEquals(200, code("writer", "PUT", "/mode/my-orders-key", "{'mode':'READONLY'}"));
    assertEquals(40301, code("writer", "PUT", "/mode/my-orders-key", "{'mode':'IMPORT'}"));
    assertEquals(40301, code("writer", "PUT", "/config", "{}"));

    String writer = "principal=\"User:writer\" host=127.0.0.1 action=\"Registry ";
    assertEquals(1, lines(writer + "register\" target=\"my-orders-value version=1 id=" + id));
    assertEquals(
        1, lines(writer + "delete\" target=\"my-orders-value permanent=false\" result=\"denied"));
  }

  private static long lines(String start) {
    return LINES.list.stream().filter(line -> line.getFormattedMessage().startsWith(start)).count();
  }

  @Test
  void readerOfASchemaMayReadWhatItRefersToButGainsNothingByReferring() {
    node.allow("ann", "write", "topic", "bills");
    register("admin", "cities-value", record("City", "int"));
    register("admin", "people-value", referring("Person", "City", "cities-value"));
    register("admin", "shop.Money", record("Money", "int"));
    String bill = referring("Bill", "Person", "people-value").encode();

    assertEquals(200, code("ann", "GET", "/subjects/shop.Money/versions/latest", ""));
    register("ann", "shop.Money", record("Money", "int"));
    String changed = record("Money", "long").encode();
    assertEquals(40301, code("ann", "POST", "/subjects/shop.Money/versions", changed));
    assertEquals(40301, code("ann", "POST", "/subjects/bills-value/versions", bill));
    assertEquals(200, code("admin", "POST", "/subjects/bills-value/versions", bill));
    assertEquals(200, code("ann", "GET", "/subjects/cities-value/versions/1", ""));
    assertEquals(40301, code("ann", "GET", "/subjects/cities-value/versions", ""));

    assertEquals(200, code("admin", "DELETE", "/subjects/bills-value", ""));
    assertEquals(200, code("ann", "GET", "/subjects/cities-value/versions/1", ""));
    assertEquals(200, code("admin", "DELETE", "/subjects/bills-value?permanent=true", ""));
    assertEquals(40301, code("ann", "GET", "/subjects/cities-value/versions/1", ""));
  }

  @Test
  void onlyAValidPasswordOrTokenLogsIn() {
    String path = "/kafka/registry/config";
    node.addUser("bob");
    String first = basic("bob", "bobbob");
    assertEquals(200, node.send("GET", path, "", AUTHORIZATION, first).statusCode());
    node.done("admin", "PUT", "/users/bob", "{'password':'another-one'}");
    eventually(200, () -> node.logIn("bob", "another-one").statusCode());

    for (String login : List.of(first, "Bearer " + issuer.token("bob", -3600), "Bearer a b", "x")) {
      HttpResponse<String> refused = node.send("GET", path, "", AUTHORIZATION, login);
      assertEquals(401, new JsonObject(refused.body()).getInteger("error_code"), login);
      assertTrue(refused.headers().firstValue("WWW-Authenticate").isPresent());
    }
    String cookie = SecuredNode.cookie(node.logIn("admin", "adminadmin"));
    assertEquals(401, node.send("GET", path, "", "Cookie", cookie).statusCode());
  }

  @Test
  void httpApiTakesTheSameTokensUnderTheSameAcls() {
    String valid = "Bearer " + issuer.token("tess", 3600);
    String expired = "Bearer " + issuer.token("tess", -3600);
    String topic = "{'name':'of-tess','partitions':1}";
    String path = HttpApi.PATH + "/topics";

    assertEquals(401, node.send("POST", path, topic, AUTHORIZATION, expired).statusCode());
    assertEquals(403, node.send("POST", path, topic, AUTHORIZATION, valid).statusCode());
    node.allow("tess", "create", "topic", "of-tess");
    assertEquals(
        403,
        node.send("POST", path, topic, AUTHORIZATION, valid, "Origin", "https://other.example")
            .statusCode());
    assertEquals(200, node.send("POST", path, topic, AUTHORIZATION, valid).statusCode());
  }

  @Test
  void programsMayUseAnyHostNameButForeignPagesAreRefused() {
    String name = "schema-registry:8081";

    assertEquals(200, status(Map.of("Host", name)));
    assertEquals(403, status(Map.of("Host", name, "Accept-Language", "en")));
    assertEquals(403, status(Map.of("Host", name, "Origin", "http://" + name)));
    assertEquals(403, status(Map.of("Origin", "http://other.invalid")));
    assertEquals(200, status(Map.of("Accept-Language", "en")));
  }

  private static int status(Map<String, String> headers) {
    RequestOptions options = new RequestOptions().setHost("127.0.0.1").setPort(OWN_PORT);
    headers.forEach(options.putHeader(AUTHORIZATION, ADMIN)::putHeader);
    var client = vertx.createHttpClient();
    int status = await(client.request(options).compose(request -> request.send())).statusCode();
    await(client.close());
    return status;
  }
}
