package io.gofka.dashboard.area.message;

import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.web.SecuredNode;
import io.gofka.support.InCi;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Export, sending again and dead letters, for a user who may read "dead" and write "orders". */
@InCi
class WholeResultTest {
  private static SecuredNode node;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = new SecuredNode(folder, SecuredNode.LOCKED);
    node.addUser("ann");
    for (String topic : List.of("dead", "orders", "salaries")) {
      node.done("admin", "POST", "/topics", "{'name':'" + topic + "','partitions':1}");
    }
    node.allow("ann", "read", "topic", "dead");
    node.allow("ann", "write", "topic", "orders");
    writeLetters("salaries", 1);
    writeLetters("orders", 250);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static void writeLetters(String origin, int times) {
    String header = "{'name':'dead-letter-topic','value':'" + origin + "'}";
    node.done(
        "admin",
        "POST",
        "/topics/dead/records",
        "{'value':'{n}','times':" + times + ",'headers':[" + header + "]}");
  }

  private static List<String> groups(JsonObject answer) {
    return answer.getJsonArray("groups").stream()
        .map(JsonObject.class::cast)
        .map(
            one ->
                "%s %s %s %s"
                    .formatted(
                        one.getValue("records"),
                        one.getValue("topic"),
                        one.getValue("outcome"),
                        one.getValue("why"))
                    .strip())
        .toList();
  }

  private static JsonObject export(String topic, String query) {
    return node.done("admin", "GET", "/topics/" + topic + "/export?format=csv&query=" + query, "");
  }

  @Test
  void lettersGoBackInStepsAndOnlyWhereTheUserMayWrite() {
    String forbidden = "1 salaries skipped User:ann needs Write on the topic salaries.";
    String path = "/topics/dead/dead-letters";
    assertEquals(List.of(forbidden, "250 orders ready"), groups(node.done("ann", "GET", path, "")));

    String once = "{'destinations':['orders'],'ranges':'0:249-251','repeat':'none'}";
    assertEquals(403, node.as("ann", "POST", path, once).statusCode());
    JsonObject first = node.done("ann", "POST", path, "{'destinations':['orders','salaries']}");
    assertEquals(List.of(forbidden, "199 orders sent"), groups(first));
    assertTrue(first.getString("unrecorded").contains("__sent_back.dead"));
    assertEquals("0:200-251", first.getString("rest"));
    JsonObject second = node.done("ann", "POST", path, "{'destinations':[],'ranges':'0:200-251'}");
    assertEquals(List.of("51 orders skipped This topic was not chosen."), groups(second));

    assertEquals(199, export("orders", "").getInteger("records"));
    assertEquals(0, export("salaries", "").getInteger("records"));

    assertEquals(List.of("2 orders sent"), groups(node.done("admin", "POST", path, once)));
    String earlier = "2 orders skipped They were sent back earlier.";
    node.allow("ann", "read", "topic", "__sent_back.dead");
    assertEquals(
        List.of("1 orders sent", earlier),
        groups(node.done("ann", "POST", path, "{'destinations':['orders'],'ranges':'0:248-251'}")));
    node.allow("ann", "write", "topic", "__sent_back.dead");
    assertEquals(
        List.of("1 orders sent"),
        groups(node.done("ann", "POST", path, once.replace("249-251", "247-248"))));
    assertEquals(203, export("orders", "").getInteger("records"));
  }

  @Test
  void sendingAgainNeedsReadOnTheSource() {
    String request = "{'source':'salaries','sourcePartition':0,'sourceOffset':0,'keep':['value']}";
    assertEquals(403, node.as("ann", "POST", "/topics/orders/records", request).statusCode());
  }

  @Test
  void stepsCountEachRecordOnceInBoundedAnswers() {
    node.done("admin", "POST", "/topics", "{'name':'ids','partitions':2}");
    node.done(
        "admin",
        "POST",
        "/topics/ids/records",
        "{'key':'{n}','value':'" + "v".repeat(2_000) + "','times':1000}");
    String path = "/topics/ids/counts?by=key,value&query=filter%3Dkey%3E100";

    Map<String, Long> counts = new HashMap<>();
    for (String ranges = ""; !ranges.equals("&ranges="); ) {
      JsonObject step = node.done("admin", "GET", path + ranges, "");
      JsonArray rows = step.getJsonArray("counts");
      assertTrue(rows.size() < 300, rows.size() + " rows");
      for (int i = 0; i < rows.size(); i++) {
        JsonObject row = rows.getJsonObject(i);
        counts.merge(row.getJsonArray("values").getString(0), row.getLong("count"), Long::sum);
      }
      ranges = "&ranges=" + step.getString("rest");
    }

    assertEquals(
        IntStream.rangeClosed(101, 1_000).boxed().collect(toMap(n -> "\"" + n + "\"", n -> 1L)),
        counts);
    assertEquals(403, node.as("ann", "GET", path, "").statusCode());
    var refusal = node.as("admin", "GET", "/topics/ids/counts?by=country", "");
    assertEquals(400, refusal.statusCode());
    assertTrue(refusal.body().contains("Mistake in the fields"), refusal.body());
  }

  @Test
  void stepFailsIfRecordsOfItsRangesHaveBeenDeleted() {
    node.done("admin", "POST", "/topics", "{'name':'brief','partitions':1}");
    node.done("admin", "POST", "/topics/brief/records", "{'value':'{n}','times':10}");
    node.done("admin", "DELETE", "/topics/brief/records", "");

    for (String call : List.of("export?format=csv", "counts?by=value")) {
      var refusal = node.as("admin", "GET", "/topics/brief/" + call + "&ranges=0:4-10", "");
      assertEquals(409, refusal.statusCode(), refusal.body());
      assertTrue(refusal.body().contains("offsets 4 to 9 of brief-0"), refusal.body());
    }
  }

  @Test
  void exportHasTheColumnsOfTheRecordsThatMatch() {
    assertEquals(
        "\uFEFFoffset,value\r\n249,249\r\n250,250\r\n",
        export("dead", "filter%3Dvalue%3E248%26columns%3Doffset,value").getString("text"));
  }
}
