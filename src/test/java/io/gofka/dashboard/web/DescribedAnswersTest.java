package io.gofka.dashboard.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InCi;
import io.gofka.tools.connect.MockWorker;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node's answers have only the fields and types that its OpenAPI description names. */
@InCi
class DescribedAnswersTest {
  /** Method, path as described, and optionally a query or body. */
  private static final String REQUESTS =
      """
      POST /topics {'name':'orders','partitions':1,'settings':{'retention.bytes':'10240MiB'}}
      POST /topics/{topic}/records {'key':'k','value':'v'}
      PUT /topics/{topic}/settings {'set':{'retention.ms':'1h30m'}}
      POST /topics/{topic}/file/check {'type':'csv','text':'id,name\\n007,Ann'}
      POST /topics/{topic}/file {'type':'csv','text':'id,name\\n007,Ann'}
      PUT /brokers/{broker}/settings {'set':{'log.retention.ms':'86400000'}}
      POST /topics/{topic}/settings/check {'set':{'retention.ms':'1'}}
      POST /brokers/{broker}/settings/check {'set':{'log.retention.ms':'1'}}
      POST /groups/{group}/move {'topic':'orders','to':'start'}
      POST /schemas/{subject} {'schema':'{\\'type\\':\\'record\\',\\'name\\':\\'A\\',\\'fields\\':[]}'}
      POST /schemas/{subject}/check {'schema':'{\\'type\\':\\'record\\',\\'name\\':\\'B\\',\\'fields\\':[]}'}
      PUT /schemas {'compatibility':'FULL'}
      POST /connectors {'connector':'shop','set':{'connector.class':'org.example.TableSink'}}
      POST /connectors/{connector}/check {'set':{'tasks.max':'x'}}
      PUT /users/{user} {'password':'annann'}
      POST /acls ?user=ann&operation=read&kind=topic&name=orders
      POST /user-groups {'group':'team','user':'ann'}
      GET /permission ?user=ann&operation=read&kind=topic&name=orders
      GET /groups/{group}/skip ?topic=orders&partition=0&offset=0
      GET /groups/{group}/move ?topic=orders&to=end
      GET /topics/{topic}/partitions/{partition}/markers ?offset=0
      GET /moves/plan ?kind=balance
      GET /topics/{topic}/older-records ?ms=1
      GET /topics/{topic}/counts ?by=key
      GET /topics/{topic}/export ?format=csv
      GET /record-times ?records=unknown/0/0
      """;

  private static final String LAST_REQUESTS =
      """
      DELETE /moves
      DELETE /users/{user}
      DELETE /nodes/{node}
      DELETE /groups/{group}
      DELETE /schemas/{subject}
      DELETE /topics/{topic}/records
      PUT /topics/{topic}/partitions {'partitions':2}
      DELETE /topics/{topic}
      """;

  private static final Map<String, String> PATH_FIELDS =
      Map.of(
          "topic",
          "orders",
          "group",
          "billing",
          "subject",
          "orders-value",
          "broker",
          "all",
          "node",
          "7",
          "user",
          "ann",
          "partition",
          "0",
          "offset",
          "0",
          "at",
          "0",
          "connector",
          "shop");

  private final List<String> problems = new ArrayList<>();

  @Test
  void everyReadAndTheUsualCommandsAnswerAsDescribed(@TempDir Path folder) {
    try (var worker = new MockWorker();
        var node =
            new SecuredNode(
                folder, SecuredNode.LOCKED + "visualizer.connect.url: " + worker.url())) {
      JsonObject paths = node.done("admin", "GET", "/openapi.json", "").getJsonObject("paths");
      REQUESTS.lines().forEach(request -> check(node, paths, request));
      SecuredNode.eventually(
          true,
          () -> node.done("admin", "GET", "/views/group?group=billing", "").containsKey("group"));
      for (String path : paths.fieldNames()) {
        if (path.startsWith("/views/")) {
          check(
              node,
              paths,
              "GET "
                  + path
                  + " ?topic=orders&group=billing&node=gofka-1&id="
                  + path.substring("/views/".length()));
        } else if (paths.getJsonObject(path).containsKey("get")
            && !REQUESTS.contains("GET " + path + " ")) {
          check(node, paths, "GET " + path);
        }
      }
      LAST_REQUESTS.lines().forEach(request -> check(node, paths, request));
    }
    assertEquals("", String.join("\n", problems));
  }

  private void check(SecuredNode node, JsonObject paths, String request) {
    String[] parts = (request + " ").split(" ", -1);
    String path =
        Pattern.compile("\\{(\\w+)}")
            .matcher(parts[1])
            .replaceAll(field -> PATH_FIELDS.get(field.group(1)));
    boolean hasQuery = parts[2].startsWith("?");
    var response =
        node.as("admin", parts[0], hasQuery ? path + parts[2] : path, hasQuery ? "" : parts[2]);
    if (response.statusCode() != 200) {
      problems.add(request + ": " + response.body());
      return;
    }
    JsonObject described =
        paths.getJsonObject(parts[1]).getJsonObject(parts[0].toLowerCase(Locale.ROOT));
    for (String step :
        List.of("responses", "200", "content", "application/json", "schema", "properties")) {
      described = described.getJsonObject(step);
    }
    for (Map.Entry<String, Object> field : new JsonObject(response.body())) {
      String type =
          described.getJsonObject(field.getKey(), new JsonObject()).getString("type", "nothing");
      if (!hasType(field.getValue(), type)) {
        problems.add(
            request
                + ": "
                + field.getKey()
                + " is described as "
                + type
                + ", but is "
                + field.getValue());
      }
    }
  }

  private static boolean hasType(Object value, String type) {
    return switch (type) {
      case "string" -> value instanceof String;
      case "integer" -> value instanceof Integer || value instanceof Long;
      case "number" -> value instanceof Number;
      case "boolean" -> value instanceof Boolean;
      case "array" -> value instanceof JsonArray;
      case "object" -> value instanceof JsonObject;
      default -> false;
    };
  }
}
