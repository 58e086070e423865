package io.gofka.dashboard.web;

import static io.gofka.docs.MarkdownTable.code;
import static io.gofka.docs.MarkdownTable.prose;

import io.gofka.dashboard.AllAreas;
import io.gofka.dashboard.Area;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.dashboard.web.AnswerDescription.Property;
import io.gofka.docs.GeneratedPage;
import io.gofka.docs.MarkdownTable;
import io.gofka.node.TestVertx;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Holds docs/http-api.md against the code. {@code -Dgofka.rewrite=true} writes it anew. */
class HttpApiPageTest {
  private static final String HEADING =
      """
      # HTTP API

      Every node serves this API below `/api/v1`, on the port of the [dashboard](dashboard.md). This page is generated from the code;
      `/api/v1/openapi.json` describes the API in OpenAPI 3.1. The [schema registry](schemas.md#rest-api), the [REST Proxy](dashboard.md#send-from-a-program) and the
      [health checks](monitoring.md#health) have their own routes.

      ```sh
      curl http://127.0.0.1:8080/api/v1/topics -H 'Content-Type: application/json' -d '{"name":"orders","partitions":3}'
      curl http://127.0.0.1:8080/api/v1/views/now
      ```

      - **Requests.** GET takes its fields in the path and the query. POST, PUT and DELETE also take a JSON object as the body.
        A POST, and any request with a body, needs `Content-Type: application/json`. You may send integers as strings.
      - **Login.** A [secured cluster](security.md#the-dashboard) takes Basic authentication or a bearer token, and checks the user's [ACLs](security.md#what-a-user-may-see-and-do).
      - **Answers** are JSON objects. A field is missing if it is unknown or doesn't apply. Times are milliseconds since 1970.
      - **Errors** have a status from 400 on, and the body `{"error":{"code":…,"message":…}}`. The code is a Kafka error or the API's
        own, such as `CONFLICT`. After status 504, a command may have been done, wholly or in part. Status 503 names
        [the part of the cluster that is missing](command-line.md#when-a-part-of-the-cluster-is-missing).
      - **Limits.** A body of more than 2 MiB gets status 413. After status 429 or 408, [nothing was done](deploy.md#memory-for-http); send the request again, after the seconds in `Retry-After`.
      - **[Views](#views)** return what a page of the dashboard shows. The first view after a pause takes 1.5 s, until all nodes have reported.
      """;

  private final Vertx vertx = TestVertx.forTest();

  @Test
  void pageHasEveryCallAndViewWithItsAnswer() throws IOException {
    List<Area> areas = AllAreas.create(vertx);
    Map<String, StringBuilder> sections = new TreeMap<>();
    for (Call call : AllAreas.calls(areas)) {
      sections
          .computeIfAbsent(call.path().split("/")[1], first -> new StringBuilder())
          .append(heading(call.method() + " " + call.path(), prose(call.summary()), call.access()))
          .append(request(call.fields()))
          .append(answer(AnswerDescription.of(call).orElseGet(() -> description(call.name()))));
    }
    StringBuilder page = new StringBuilder(HEADING);
    sections.forEach((name, text) -> page.append("\n## /" + name + "\n" + text));
    page.append("\n## /views\n");
    for (ViewType view : areas.stream().flatMap(area -> area.views().stream()).toList()) {
      AnswerDescription answer = description("view." + view.name());
      page.append(
              heading("GET /views/" + view.name(), answer.summary().orElseThrow(), view.access()))
          .append(answer(answer));
    }
    GeneratedPage.assertCurrent(Path.of("docs/http-api.md"), page);
  }

  private static AnswerDescription description(String id) {
    return AnswerDescription.of(id)
        .orElseThrow(() -> new AssertionError("answers.txt lacks " + id));
  }

  private static String heading(String route, String summary, Access access) {
    String needs =
        access == Access.FIGURES
            ? ""
            : " Needs [`http.commands`](dashboard.md#who-may-see-and-command).";
    return "\n### " + route + "\n\n" + summary + needs + "\n";
  }

  private static String request(List<Field> fields) {
    MarkdownTable table = new MarkdownTable("Request", "Type", "Meaning");
    for (Field field : fields) {
      String type =
          switch (field.type()) {
            case TEXT -> "string";
            case WHOLE -> "integer";
            case TRUTH -> "boolean";
            case LIST -> "array";
            case OBJECT -> "object";
          };
      table.row(
          code(field.name()),
          type + (field.required() ? ", required" : ""),
          prose(field.meaning()));
    }
    return fields.isEmpty() ? "" : "\n" + table;
  }

  private static String answer(AnswerDescription answer) {
    if (answer.properties().isEmpty()) {
      return "\nAnswer: " + answer.summary().orElse("`{}`") + "\n";
    }
    MarkdownTable table = new MarkdownTable("Answer", "Type", "Meaning");
    answer.properties().stream()
        .collect(Collectors.groupingBy(Property::meaning, LinkedHashMap::new, Collectors.toList()))
        .forEach(
            (meaning, alike) ->
                table.row(
                    alike.stream().map(each -> code(each.name())).collect(Collectors.joining(", ")),
                    alike.get(0).type(),
                    meaning));
    return "\n" + table;
  }
}
