package io.gofka.dashboard.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InCi;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The broker refuses large records. Ann may not read the limit, so no check finds them before. */
@InCi
class SendRefusalsTest {
  private static final String LARGE = "\\\"" + "x".repeat(1_000) + "\\\"";
  private static SecuredNode node;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = new SecuredNode(folder, SecuredNode.LOCKED);
    node.addUser("ann");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static void assertRefused(
      String topic, String route, String body, String beginning, int stored) {
    String settings = "'settings':{'max.message.bytes':'800'}";
    node.done(
        "admin", "POST", "/topics", "{'name':'" + topic + "','partitions':1," + settings + "}");
    node.allow("ann", "write", "topic", topic);

    var response = node.as("ann", "POST", "/topics/" + topic + route, body);

    JsonObject error = new JsonObject(response.body()).getJsonObject("error");
    String told =
        response.statusCode() + " " + error.getString("code") + " " + error.getString("message");
    assertTrue(told.startsWith(beginning) && told.contains("max.message.bytes"), told);
    JsonObject next = node.done("admin", "POST", "/topics/" + topic + "/records", "{'value':'v'}");
    assertEquals(stored, next.getInteger("offset"));
  }

  @Test
  void rowsThatWereAllRefusedAreNotCalledPerhapsWritten() {
    assertRefused(
        "none",
        "/file",
        "{'type':'jsonl','text':'" + LARGE + "\\n" + LARGE + "'}",
        "409 MESSAGE_TOO_LARGE The rows were not sent.",
        0);
  }

  @Test
  void rowThatRetentionWouldDeleteAtOnceIsSentOnlyOnRequest() {
    node.done("admin", "POST", "/topics", "{'name':'week','partitions':1}");
    String file = "{'type':'csv','text':'key,value,time\\nk,v,2020-01-01T00:00Z'";

    var refusal = node.as("admin", "POST", "/topics/week/file", file + "}");

    assertEquals(400, refusal.statusCode());
    assertTrue(refusal.body().contains("older than the 7 days that week keeps"), refusal.body());
    var sent = node.done("admin", "POST", "/topics/week/file", file + ",'allowOldRecords':true}");
    assertEquals(1, sent.getInteger("records"));
  }

  @Test
  void refusedRowBetweenWrittenRowsIsNamed() {
    assertRefused(
        "some",
        "/file",
        "{'type':'jsonl','text':'1\\n" + LARGE + "\\n3'}",
        "504 MESSAGE_TOO_LARGE Written: 2 of 3 records. Not written: line 2. ",
        2);
  }

  @Test
  void writtenRecordIsNotDeniedWhenTheNextIsRefused() {
    assertRefused(
        "numbered",
        "/records",
        "{'value':'" + "{n}".repeat(500) + "','first':9,'times':2}",
        "504 MESSAGE_TOO_LARGE Written: 1 of 2 records. Not written: record 10. ",
        1);
  }
}
