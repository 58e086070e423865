package io.gofka.dashboard.web;

import static io.gofka.tools.connect.MockWorker.SINK;
import static io.gofka.tools.connect.MockWorker.SOURCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.gofka.cli.CommandLineCalls;
import io.gofka.platform.security.audit.AuditLog;
import io.gofka.support.InCi;
import io.gofka.system.process.Await;
import io.gofka.tools.connect.MockWorker;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What a node's HTTP server tells of Kafka Connect, and who may change it. */
@InCi
class ConnectRoutesTest {
  private final MockWorker worker =
      new MockWorker()
          .with("in", SOURCE, "topic", "orders", "pin", "geheim")
          .with("out", SINK, "topics", "orders", "errors.deadletterqueue.topic.name", "dead")
          .fail("in", "a.Unreadable: a-record with geheim");

  @TempDir private Path folder;

  private final Logger auditLog = (Logger) LoggerFactory.getLogger(AuditLog.LOGGER);
  private final Level auditLevel = auditLog.getLevel();
  private final List<String> audit = new CopyOnWriteArrayList<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          audit.add(event.getFormattedMessage());
        }
      };

  @BeforeEach
  void readAuditLog() {
    appender.start();
    auditLog.addAppender(appender);
    auditLog.setLevel(Level.INFO);
  }

  @AfterEach
  void stopWorker() {
    auditLog.detachAppender(appender);
    auditLog.setLevel(auditLevel);
    worker.close();
  }

  private SecuredNode node(String settings) {
    String workers = worker.url().replace("://", "://gofka:s3@");
    return new SecuredNode(folder, settings + "visualizer.connect.url: " + workers);
  }

  private static void assertHas(String text, String... parts) {
    List.of(parts).forEach(part -> assertTrue(text.contains(part), text));
  }

  /** On a busy machine, a first answer may come after the worker's limit. */
  private static void awaitText(SecuredNode node, String user, String path, String part) {
    String[] body = {""};
    Await.until(
        () -> path + " has " + part + ": " + body[0],
        () -> {
          body[0] = node.as(user, "GET", path, "").body();
          return body[0].contains(part);
        });
    assertFalse(body[0].contains("geheim") || body[0].contains("s3@"), body[0]);
  }

  @Test
  void usersSeeAndChangeByTheirRightsAndWorkersGetOnlyTheNodesLogin() {
    try (var node = node(SecuredNode.LOCKED)) {
      node.addUser("ann");
      for (String kind : List.of("topic", "group", "transactional_id")) {
        node.allow("ann", "describe", kind, "*");
      }
      node.allow("ann", "describe", "cluster", "kafka-cluster");

      awaitText(node, "admin", "/connectors/in", "Unreadable: a-record with (hidden)");
      awaitText(node, "ann", "/connectors", "Unreadable. The message is withheld");
      awaitText(node, "ann", "/doctor", "CONNECTOR_FAILED");
      assertFalse(node.as("ann", "GET", "/doctor", "").body().contains("a-record"));
      awaitText(node, "ann", "/topics/orders/connectors", "\"name\":\"in\",\"use\":\"writes\"");
      awaitText(node, "ann", "/topics/orders/connectors", "\"name\":\"out\",\"use\":\"reads\"");
      awaitText(node, "ann", "/topics/dead/connectors", "writes dead letters");
      assertEquals(403, node.as("ann", "GET", "/connectors/in", "").statusCode());
      assertEquals(403, node.as("ann", "POST", "/connectors/in/restart", "{}").statusCode());
      var refused = node.as("admin", "PUT", "/connectors/in/settings", "{'set':{'tasks.max':'x'}}");
      assertEquals(400, refused.statusCode());
      assertEquals(List.of(), worker.changes());

      node.allow("ann", "alter", "cluster", "kafka-cluster");
      node.done("ann", "POST", "/connectors/in/restart", "{}");
      node.done("ann", "PUT", "/connectors/in/settings", "{'set':{'pin':'(hidden)','note':'n'}}");
      assertEquals(
          JsonObject.of("name", "in", "connector.class", SOURCE, "topic", "orders")
              .put("pin", "geheim")
              .put("note", "n"),
          worker.config("in"));
      awaitText(node, "ann", "/connectors", "All 2 connectors are running.");
      assertEquals(Set.of("Basic Z29ma2E6czM="), Set.copyOf(worker.logins));
      Await.until(
          audit::toString,
          () ->
              audit.stream()
                  .anyMatch(line -> line.matches(".*ann.*connector.change.*connector=in.*")));
      assertFalse(audit.toString().contains("note"), audit::toString);
    }
  }

  @Test
  void readOnlyNodeChangesNothingAndItsMetricsAndTheDoctorNoticeTrouble() {
    try (var node = node("http.commands: false\nkafka.listeners: PLAINTEXT://127.0.0.1:0\n")) {
      assertEquals(403, node.send("POST", "/api/v1/connectors/in/pause", "{}").statusCode());
      assertEquals(403, node.send("POST", "/api/v1/connectors/in/check", "{}").statusCode());
      assertEquals(List.of(), worker.requests);
      awaitMetric(node, "gofka_connect_failed_tasks{connector=\"in\"} 1\n");
      awaitMetric(node, "gofka_connect_worker_up{worker=\"" + worker.url() + "\"} 1\n");
      assertFalse(node.send("GET", "/api/v1/connectors/in", "").body().contains("a-record"));

      CommandLineCalls doctor = new CommandLineCalls();
      String broker = node.node().address();
      assertEquals(3, doctor.run(List.of("doctor", "-b", broker, "--connect", worker.url())));
      assertHas(
          doctor.out.toString(), "in has failed. Task 0: Unreadable", "connectors restart in");

      worker.instead = request -> MockWorker.SILENCE;
      assertEquals(200, node.send("GET", "/api/v1/topics", "").statusCode());
      awaitMetric(node, "gofka_connect_up 0\n");
      awaitMetric(node, "gofka_connect_worker_up{worker=\"" + worker.url() + "\"} 0\n");
      worker.close();
      assertHas(node.send("GET", "/api/v1/connectors", "").body(), "BAD", "connectors are unknown");
    }
  }

  @Test
  void nodeWithoutWorkersSaysHowToNameThem() {
    try (var node = new SecuredNode(folder, SecuredNode.LOCKED)) {
      assertHas(node.as("admin", "GET", "/connectors", "").body(), "\"total\":0");
      assertHas(node.as("admin", "GET", "/topics/t/connectors", "").body(), "\"connectors\":[]");
      for (String route :
          List.of("GET /connectors/a", "POST /connectors/a/check", "DELETE /connectors/a")) {
        var answer = node.as("admin", route.split(" ")[0], route.split(" ")[1], "");
        assertHas(answer.statusCode() + answer.body(), "409{", "visualizer.connect.url");
      }
      assertFalse(node.send("GET", "/metrics", "").body().contains("gofka_connect_"));
    }
  }

  private static void awaitMetric(SecuredNode node, String line) {
    Await.slowlyUntil(() -> line, () -> node.send("GET", "/metrics", "").body().contains(line));
  }
}
