package io.gofka.dashboard.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.common.Loggers;
import io.gofka.dashboard.admission.RawConnection;
import io.gofka.dashboard.proxy.ProxyProducer;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's consumer reads what ann has sent. */
@InCi
class RestProxyRoutesTest {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String RECORD = "{'records':[{'value':1}]}";
  private static final Map<String, String> ADMIN =
      Map.of(
          "security.protocol",
          "SASL_PLAINTEXT",
          "sasl.mechanism",
          "PLAIN",
          "sasl.jaas.config",
          "org.apache.kafka.common.security.plain.PlainLoginModule required username=admin password=adminadmin;");
  private static final int MAX_BYTES = 3 << 20;

  private static SecuredNode node;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node =
        new SecuredNode(
            folder,
            SecuredNode.LOCKED + "http.path: /kafka\nhttp.rest_proxy_max_bytes: " + MAX_BYTES);
    node.addUser("ann");
    create("empty", "");
    node.allow("ann", "write", "topic", "missing");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static void create(String topic, String settings) {
    node.done(
        "admin",
        "POST",
        "/topics",
        "{'name':'" + topic + "','partitions':3,'settings':{" + settings + "}}");
    node.allow("ann", "write", "topic", topic);
  }

  private static HttpResponse<String> post(String user, String path, String format, String body) {
    var request =
        HttpRequest.newBuilder(node.page().resolve(RestProxyRoutes.PATH + path))
            .timeout(Hang.LIMIT)
            .header("Content-Type", "application/vnd.kafka." + format + ".v2+json")
            .header("Authorization", SecuredNode.basic(user, user + user))
            .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  private static List<JsonObject> send(String path, String format, String records) {
    var response = post("ann", "/topics/" + path, format, "{'records':[" + records + "]}");
    assertEquals(200, response.statusCode(), response.body());
    return new JsonObject(response.body())
        .getJsonArray("offsets").stream().map(JsonObject.class::cast).toList();
  }

  private static List<String> stored(String topic, int partition) {
    var place = new TopicPartition(topic, partition);
    List<String> records = new ArrayList<>();
    try (var consumer = node.node().consumer(ADMIN)) {
      consumer.assign(List.of(place));
      consumer.seek(place, 0);
      long end = consumer.endOffsets(List.of(place)).get(place);
      while (consumer.position(place) < end) {
        consumer
            .poll(Hang.LIMIT)
            .forEach(
                record ->
                    records.add(
                        record.key()
                            + " "
                            + Objects.requireNonNullElse(record.value(), "tombstone")));
      }
    }
    return records;
  }

  @Test
  void recordsAreStoredAsTheyAreWhereKafkaPutsTheirKey() throws Exception {
    create("orders", "");
    int partition =
        node.node()
            .producer(ADMIN)
            .send(new ProducerRecord<>("orders", "\"k\"", "first"))
            .get()
            .partition();

    send(
        "orders",
        "json",
        "{'key':'k','value':[19.90, 123456789012345678901234567890,'{n}']},{'key':'k','value':null}");
    var binary =
        post(
            "ann",
            "/topics/orders/partitions/" + partition,
            "binary",
            "{'records':[{'value':'AHtufQ=='}]}");
    node.done(
        "ann",
        "POST",
        "/topics/orders/records?partition=" + partition,
        "{'key':'{n}','value':'{n}','placeholders':false}");

    assertEquals(
        List.of(
            "\"k\" first",
            "\"k\" [19.90, 123456789012345678901234567890,\"{n}\"]",
            "\"k\" tombstone",
            "null \0{n}",
            "{n} {n}"),
        stored("orders", partition));
    assertEquals(
        "{'offsets':[{'partition':%s,'offset':3,'error_code':null,'error':null}],'key_schema_id':null,'value_schema_id':null}"
            .formatted(partition),
        binary.body().replace('"', '\''));
    assertEquals(
        Optional.of("application/vnd.kafka.v2+json"), binary.headers().firstValue("Content-Type"));
  }

  /** Together, the requests need more memory than a user may hold at once. */
  @Test
  @InLongRuns
  void largestRequestsKeepTheirOrderAndReleaseTheirMemory() {
    create("many", "");
    for (int first = 0; first < 300_000; first += 10_000) {
      List<Integer> numbers = IntStream.range(first, first + 10_000).boxed().toList();
      var offsets =
          send(
              "many/partitions/0",
              "json",
              numbers.stream()
                  .map(number -> "{'value':" + number + "}")
                  .collect(Collectors.joining(",")));
      assertEquals(numbers, offsets.stream().map(entry -> entry.getInteger("offset")).toList());
    }
    assertEquals(
        IntStream.range(0, 300_000).mapToObj(number -> "null " + number).toList(),
        stored("many", 0));
  }

  @Test
  void eachRecordHasItsOwnOutcome() {
    create("small", "'max.message.bytes':'1000','cleanup.policy':'compact'");
    String large = new Random(1).ints(1_000).boxed().toList().toString();

    var offsets =
        send(
            "small/partitions/0",
            "json",
            "{'key':1,'value':1},{'key':2,'value':"
                + large
                + "},{'key':3,'value':3},{'value':4},{'key':5,'value':5}");

    assertEquals(
        Arrays.asList(null, 50002, null, 50002, null),
        offsets.stream().map(entry -> entry.getInteger("error_code")).toList());
    assertEquals(List.of("1 1", "3 3", "5 5"), stored("small", 0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      eve | /topics/empty | json | 401 40101 | password
      ann | /topics/secret | json | 403 40301 | Write
      ann | /topics/missing | json | 404 40401 | no topic missing
      ann | /topics/empty | json | 404 40402 | no partition 3
      ann | /topics/empty | binary | 422 422 | records[0].value
      ann | /topics/empty | avro | 415 415 | vnd.kafka.avro.v2+json is not supported
      ann | /topics/empty?async=true | json | 400 400 | async
      ann | /consumers/billing | json | 404 404 | /consumers/billing is not supported
      """)
  void refusedRequestWritesNothing(
      String user, String path, String format, String codes, String reason) {
    var response =
        post(
            user,
            path,
            format,
            "{'records':[{'value':1,'partition':0},{'value':2,'partition':3}]}");

    JsonObject error = new JsonObject(response.body());
    assertEquals(codes, response.statusCode() + " " + error.getInteger("error_code"));
    assertTrue(error.getString("message").contains(reason), response.body());
    assertEquals(List.of(), stored("empty", 0));
  }

  @Test
  void bodyLimitAndOriginCheckApply() {
    assertEquals(
        413, post("ann", "/topics/empty", "json", RECORD + " ".repeat(MAX_BYTES)).statusCode());
    assertEquals(
        403,
        node.send(
                "POST",
                RestProxyRoutes.PATH + "/topics/empty",
                RECORD,
                "Origin",
                "http://other.example")
            .statusCode());
  }

  @Test
  void recordsCountAgainstTheQuotaOfTheUser() throws Exception {
    create("limited", "");
    limit("ann", 1e6);
    Await.until(
        "the quota is used",
        () -> {
          send("limited", "json", "{'value':1}");
          return node.node()
                  .metric("gofka_quota_used_ratio{quota=\"producer_byte_rate\",user=\"ann\"")
                  .orElse(0.0)
              > 0;
        });
  }

  private static void limit(String user, double bytesPerSecond) throws Exception {
    try (var admin = Admin.create(node.node().client(ADMIN))) {
      admin
          .alterClientQuotas(
              List.of(
                  new ClientQuotaAlteration(
                      new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, user)),
                      List.of(new ClientQuotaAlteration.Op("producer_byte_rate", bytesPerSecond)))))
          .all()
          .get();
    }
  }

  @Test
  @InLongRuns
  void userBeyondTheQuotaIsPushedBackWhileOthersGoOn() throws Exception {
    create("slow", "");
    node.addUser("bob");
    limit("bob", 1_000);
    node.allow("bob", "write", "topic", "slow");
    String body =
        new Random(1)
            .longs(10_000)
            .mapToObj(number -> "{'value':'" + (number + " ").repeat(8) + "'}")
            .collect(Collectors.joining(",", "{'records':[", "]}"));
    ExecutorService threads = Executors.newCachedThreadPool();
    Callable<String> request = () -> post("bob", "/topics/slow/partitions/0", "json", body).body();
    StringBuilder answers = new StringBuilder();
    for (var answer : threads.invokeAll(Collections.nCopies(12, request))) {
      answers.append(answer.get());
    }
    threads.shutdown();

    assertTrue(answers.indexOf("Nothing was done") >= 0, "a request is refused");
    assertTrue(answers.indexOf("It can still be written") >= 0, "a record is unconfirmed");
    assertEquals(0, send("slow/partitions/1", "json", "{'value':1}").get(0).getInteger("offset"));
  }

  private static RawConnection.Answer ask(String path, String body, String... headers)
      throws IOException {
    String json = body.replace('\'', '"');
    try (var connection = new RawConnection(node.page().getPort())) {
      return connection
          .write(
              String.join(
                  "\r\n",
                  "POST " + path + " HTTP/1.1",
                  "Authorization: " + SecuredNode.basic("ann", "annann"),
                  "Content-Type: application/vnd.kafka.json.v2+json",
                  "Content-Length: " + json.length(),
                  String.join("\r\n", headers),
                  "",
                  json))
          .answer();
    }
  }

  @Test
  void programsMayUseAnyHostNameButForeignPagesAreRefused() throws IOException {
    create("named", "");
    String path = RestProxyRoutes.PATH + "/topics/named/partitions/0";
    String host = "Host: rest-proxy:8082";

    assertEquals(200, ask(path, RECORD, host).status());
    assertEquals(200, ask("/kafka" + path, RECORD, host, "Accept-Language: *").status());
    assertEquals(403, ask(path, RECORD, host, "Origin: http://rest-proxy:8082").status());
    assertEquals(403, ask(path, RECORD, host, "Accept-Language: en").status());
    for (String other : List.of("/api/v1/topics", RestProxyRoutes.PATH + "/../v1/topics")) {
      assertTrue(ask(other, RECORD, host).body().contains("http.hosts"), other);
    }
    assertEquals(2, stored("named", 0).size());
  }

  /** A browser sends no Origin with a GET, so a foreign page could try passwords. */
  @Test
  void pageThatHidesItsLanguageMayNotUseAForeignHostName() throws IOException {
    try (var connection = new RawConnection(node.page().getPort())) {
      String head = "GET %s/topics HTTP/1.1\r\nHost: other.example\r\nAccept-Language: *\r\n\r\n";
      var answer = connection.write(head.formatted(RestProxyRoutes.PATH)).answer();
      assertTrue(answer.body().contains("http.hosts"), answer.body());
    }
  }

  private static String records(IntStream numbers, String value) {
    return numbers
        .mapToObj(("{'value':" + value + "}")::formatted)
        .collect(Collectors.joining(","));
  }

  @Test
  void requestOfSeveralPartsKeepsItsOrderOrIsRefusedWhole() {
    create("chunk", "");
    String value = "'%s " + "x".repeat(80) + "'";
    String records = records(IntStream.range(0, 25_000), value);
    String path = "chunk/partitions/0";

    assertEquals(
        422,
        post("ann", "/topics/" + path, "json", "{'records':[" + records + ",7]}").statusCode());
    assertEquals(
        IntStream.range(0, 25_000).boxed().toList(),
        send(path, "json", records).stream().map(entry -> entry.getInteger("offset")).toList());
    assertEquals(
        IntStream.range(0, 25_000)
            .mapToObj(("null " + value.replace('\'', '"'))::formatted)
            .toList(),
        stored("chunk", 0));
  }

  @Test
  void fluentBitGetsAShortAnswerWhoseStatusTellsOfAFailure() throws IOException {
    create("lines", "");
    create("keyed", "'cleanup.policy':'compact'");
    String body = "{'records':[" + records(IntStream.range(0, 200), "{'log':'%s'}") + "]}";
    String[] headers = {"Host: localhost", "User-Agent: Fluent-Bit"};

    var written = ask(RestProxyRoutes.PATH + "/topics/lines/partitions/0", body, headers);
    var refused = ask(RestProxyRoutes.PATH + "/topics/keyed", body, headers);

    assertEquals(List.of(200, 500), List.of(written.status(), refused.status()));
    assertTrue(
        written.body().length() < 1_000 && written.body().contains("\"offset\":199"),
        written.body());
    assertTrue(refused.body().contains("200 of 200 records have an error"), refused.body());
    assertEquals(200, stored("lines", 0).size());
  }

  /** An error status would make Fluent Bit store the other records again and again. */
  @Test
  void nodeWarnsOfRecordsThatFluentBitWillNotSendAgain() throws IOException {
    create("short", "'max.message.bytes':'1000'");
    String large = "{'value':" + new Random(1).ints(1_000).boxed().toList() + "}";
    String body = "{'records':[{'value':1}," + large + "," + large + "]}";
    Logger logger = (Logger) Loggers.of(ProxyProducer.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);

    String path = RestProxyRoutes.PATH + "/topics/short/partitions/0";
    assertEquals(200, ask(path, body, "Host: localhost", "User-Agent: Fluent-Bit").status());

    logger.detachAppender(log);
    assertEquals(List.of("null 1"), stored("short", 0));
    String warning = log.list.get(0).getFormattedMessage();
    assertTrue(warning.contains("for short, 2 of 3 records have an error. records[1]: "), warning);
  }
}
