package io.gofka.dashboard.web;

import static io.gofka.dashboard.web.PlantedNames.ADMIN;
import static io.gofka.dashboard.web.PlantedNames.GROUPS;
import static io.gofka.dashboard.web.PlantedNames.SECRET_GROUP;
import static io.gofka.dashboard.web.PlantedNames.SECRET_ID;
import static io.gofka.dashboard.web.PlantedNames.SECRET_SUBJECT;
import static io.gofka.dashboard.web.PlantedNames.SECRET_TOPIC;
import static io.gofka.dashboard.web.PlantedNames.SECRET_USER;
import static io.gofka.dashboard.web.PlantedNames.SUBJECT;
import static io.gofka.dashboard.web.PlantedNames.TOPIC;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.dashboard.feed.FeedsShell;
import io.gofka.dashboard.web.DescribedRoute.Kind;
import io.gofka.node.TestVertx;
import io.gofka.support.InCi;
import io.gofka.system.process.Await;
import io.vertx.core.Vertx;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No route, view or address of the bridge tells a user a name or a record that Kafka's protocol
 * hides from that user. The routes come from the node's own description, so a new route is covered
 * at once. If the test says that a route never answers, add its field to {@link #usual}.
 */
@InCi
class HiddenNamesTest {
  /** By the field that each name is meant for. Other fields for text get all of these names. */
  private static final Map<String, String> SECRETS =
      Map.of(
          "topic", SECRET_TOPIC,
          "group", SECRET_GROUP,
          "id", SECRET_ID,
          "subject", SECRET_SUBJECT,
          "user", SECRET_USER);

  /** The optional fields that every request has. */
  private static final Set<String> ALWAYS_GIVEN =
      Set.of("topic", "partition", "group", "subject", "set");

  /** Fields without which another field is refused before its name is looked up. */
  private static final Map<String, JsonObject> COMPANIONS =
      Map.of(
          "source", JsonObject.of("sourcePartition", 0, "sourceOffset", 0),
          "valueSubject", JsonObject.of("format", "schema"));

  /** Times and rates change by themselves, so only a difference in every round counts. */
  private static final int ROUNDS = 20;

  private record User(String name, Set<String> hidden, TestBrowser browser) {}

  private record Answer(int status, String body) {}

  private final Vertx vertx = TestVertx.forTest();
  private final Map<String, List<?>> usual =
      new HashMap<>(
          Map.ofEntries(
              Map.entry("topic", List.of(TOPIC)),
              Map.entry("name", List.of(TOPIC)),
              Map.entry("group", GROUPS),
              Map.entry("connector", List.of(PlantedNames.CONNECTOR)),
              Map.entry("subject", List.of(SUBJECT)),
              Map.entry("schema", List.of(PlantedNames.SCHEMA)),
              Map.entry("schemaId", List.of(1, 2)),
              Map.entry("version", List.of(1)),
              Map.entry("compatibility", List.of("FULL")),
              Map.entry("mode", List.of("READWRITE")),
              Map.entry("node", List.of("gofka-1", 1)),
              Map.entry("broker", List.of("all")),
              Map.entry("kind", List.of("topic", "leaders")),
              Map.entry("operation", List.of("read")),
              Map.entry("to", List.of("start")),
              Map.entry("format", List.of("jsonl")),
              Map.entry("by", List.of("value")),
              Map.entry("type", List.of("csv")),
              Map.entry("text", List.of("a,b\n1,2")),
              Map.entry("records", List.of(TOPIC + "/0/0")),
              Map.entry("partitions", List.of(2)),
              Map.entry("ms", List.of(1)),
              Map.entry("set", List.of(JsonObject.of("retention.ms", "3600000")))));
  private final SortedMap<String, String> leaks = new TreeMap<>();
  private final SortedSet<String> unseenByAdmin = new TreeSet<>(PlantedNames.ALL);
  private final Map<String, SortedSet<Integer>> statuses = new HashMap<>();
  private SecuredNode node;

  @Test
  void noAnswerTellsWhatKafkasProtocolHides(@TempDir Path folder) throws Exception {
    try (var planted = new PlantedNames(folder)) {
      node = planted.node();
      planted.plant(folder.resolve("streams"));
      List<User> users = users(planted);
      assertEquals(Set.of(), users.get(0).hidden(), "hidden from the super user");
      assertEquals(Set.copyOf(PlantedNames.ALL), users.get(1).hidden(), "hidden without an ACL");
      awaitReports(users.get(0).browser());
      usual.put("guid", List.of(guid(1), guid(2)));

      List<DescribedRoute> routes = inHarmlessOrder(DescribedRoute.all(node));
      for (DescribedRoute route : routes) {
        for (User user : users) {
          user.browser().untilPong(); // The node closes a silent socket.
          if (route.isRead() || !user.name().equals(ADMIN)) {
            probe(route, user);
          }
        }
      }

      assertAll(
          () -> assertEquals("", String.join("\n", leaks.values())),
          () -> assertEquals(Set.of(), unseenByAdmin, "names that no route shows the super user"),
          () -> assertEquals(List.of(), neverAnswered(routes), "routes that never answer"));
    }
  }

  // ---- users

  /** The owner is last, because the owner's deletions succeed. */
  private List<User> users(PlantedNames planted) throws Exception {
    add("nobody");
    add("writer", "read topic " + TOPIC, "write topic " + TOPIC);
    add("watcher", onGroups("describe"));
    add("member", onGroups("read"));
    node.allow("member", "read", "topic", TOPIC);
    add("auditor", "describe cluster kafka-cluster");
    add(
        "operator",
        "describe cluster kafka-cluster",
        "describe topic *",
        "describe group *",
        "describe transactional_id *");
    add("owner", onGroups("read"));
    for (String operation : List.of("read", "write", "delete", "alter", "alter_configs")) {
      node.allow("owner", operation, "topic", TOPIC);
    }
    GROUPS.forEach(group -> node.allow("owner", "delete", "group", group));
    List<User> users = new ArrayList<>();
    for (String name :
        List.of(ADMIN, "nobody", "writer", "watcher", "member", "auditor", "operator", "owner")) {
      String cookie = SecuredNode.cookie(node.logIn(name, name + name));
      users.add(new User(name, planted.hiddenFrom(name), node.browser(vertx, cookie)));
    }
    return users;
  }

  private static String[] onGroups(String operation) {
    return GROUPS.stream().map(group -> operation + " group " + group).toArray(String[]::new);
  }

  private void add(String user, String... rules) {
    node.addUser(user);
    for (String rule : rules) {
      String[] words = rule.split(" ", 3);
      node.allow(user, words[0], words[1], words[2]);
    }
  }

  /** Coordinators report members and history only while the page of a group is open. */
  private void awaitReports(TestBrowser admin) {
    Map<String, String> awaited = new HashMap<>(Map.of("transactions", SECRET_ID));
    GROUPS.forEach(group -> awaited.put("group?group=" + group, "\"client\""));
    awaited.put("groups", SECRET_GROUP);
    awaited.keySet().forEach(view -> admin.write("register", FeedsShell.PREFIX + view));
    awaited.forEach(
        (view, text) ->
            Await.until(
                view + " shows " + text,
                () -> admin.whole(FeedsShell.PREFIX + view).encode().contains(text)));
  }

  private String guid(int id) {
    String login = SecuredNode.basic(ADMIN, ADMIN + ADMIN);
    String[] headers = {"Authorization", login, "Confluent-Accept-Unknown-Properties", "true"};
    return new JsonObject(node.send("GET", "/registry/schemas/ids/" + id, "", headers).body())
        .getString("guid");
  }

  // ---- requests

  /** Commands put the names that they were sent into records, and deletions take things away. */
  private static List<DescribedRoute> inHarmlessOrder(List<DescribedRoute> routes) {
    return routes.stream()
        .sorted(
            Comparator.comparing((DescribedRoute route) -> !route.isRead())
                .thenComparing(route -> route.method().equals("DELETE"))
                .thenComparing(route -> route.path().equals(HttpApi.PATH + "/topics/{topic}"))
                .thenComparingInt(route -> -route.path().length()))
        .toList();
  }

  private void probe(DescribedRoute route, User user) {
    List<JsonObject> requests = usualRequests(route);
    boolean isForbidden = true;
    for (JsonObject request : requests) {
      isForbidden &= overHttp(route, user, request).status() == 403;
    }
    // The bridge ends at the same code, so one group is enough there.
    requests.stream()
        .filter(
            request -> Objects.equals(request.getValue("group"), requests.get(0).getValue("group")))
        .limit(route.kind() == Kind.VIEW ? 1 : requests.size())
        .forEach(request -> overBridge(route, user, request));
    for (var field : route.fields().entrySet()) {
      if (Set.of("string", "array").contains(field.getValue().type())) {
        for (var secret : SECRETS.entrySet()) {
          JsonObject request = with(route, requests.get(0), field.getKey(), secret.getValue());
          boolean isMeant = field.getKey().equals(secret.getKey());
          if (isMeant) {
            overBridge(route, user, request);
          }
          if (user.hidden().stream().noneMatch(secret.getValue()::contains)) {
            if (isMeant) {
              overHttp(route, user, request);
            }
          } else if (isMeant || !(isForbidden || SECRETS.containsKey(field.getKey()))) {
            compareWithAbsent(route, user, field.getKey(), request);
          }
        }
      }
    }
  }

  /** Each combination of the usual values. A field without one gets any value of its type. */
  private List<JsonObject> usualRequests(DescribedRoute route) {
    List<JsonObject> requests = List.of(new JsonObject());
    for (var field : route.fields().entrySet()) {
      String name = field.getKey();
      if (field.getValue().required() || ALWAYS_GIVEN.contains(name)) {
        List<?> values = usual.getOrDefault(name, List.of(anyOf(field.getValue().type())));
        requests =
            requests.stream()
                .flatMap(request -> values.stream().map(value -> request.copy().put(name, value)))
                .toList();
      }
    }
    return requests;
  }

  private static Object anyOf(String type) {
    return switch (type) {
      case "integer" -> 0;
      case "boolean" -> true;
      case "array" -> JsonArray.of(TOPIC);
      case "object" -> new JsonObject();
      default -> "0";
    };
  }

  private static JsonObject with(
      DescribedRoute route, JsonObject usualRequest, String field, String name) {
    JsonObject request = usualRequest.copy();
    COMPANIONS.getOrDefault(field, new JsonObject()).stream()
        .filter(companion -> route.fields().containsKey(companion.getKey()))
        .forEach(companion -> request.put(companion.getKey(), companion.getValue()));
    if (field.equals("references")) {
      return request.put(
          field,
          JsonArray.of(
              route.kind() == Kind.REGISTRY
                  ? JsonObject.of("name", "Other", "subject", name, "version", 1)
                  : "Other=" + name + ":1"));
    }
    return request.put(
        field, route.fields().get(field).type().equals("array") ? JsonArray.of(name) : name);
  }

  private Answer overHttp(DescribedRoute route, User user, JsonObject request) {
    var response = route.send(node, user.name(), request);
    return judged(route.toString(), user, request, response.statusCode(), response.body());
  }

  private void overBridge(DescribedRoute route, User user, JsonObject request) {
    route
        .address(request)
        .ifPresent(
            address -> {
              List<JsonObject> frames =
                  route.kind() == Kind.VIEW
                      ? watch(user.browser(), address)
                      : List.of(user.browser().request("send", address, request));
              int status = frames.get(frames.size() - 1).getInteger("failureCode", 200);
              judged(onBridge(route), user, request, status, frames.toString());
            });
  }

  private static String onBridge(DescribedRoute route) {
    return route + " over the bridge";
  }

  /** The refusal of a view, or its states until it has read what it shows. */
  private static List<JsonObject> watch(TestBrowser browser, String address) {
    browser.write("register", address);
    List<JsonObject> frames =
        new ArrayList<>(
            browser.untilPong().stream()
                .filter(frame -> address.equals(frame.getString("address")))
                .toList());
    if (frames.stream().noneMatch(frame -> frame.containsKey("failureCode"))) {
      Await.until(
          () -> address + " has read everything: " + frames.get(frames.size() - 1),
          () -> {
            JsonObject frame = browser.whole(address);
            frames.add(frame);
            return Stream.of("starting", "running")
                .noneMatch(state -> frame.encode().contains("\"state\":\"" + state + "\""));
          });
      browser.write("unregister", address);
    }
    return frames;
  }

  // ---- judging

  private Answer judged(String route, User user, JsonObject request, int status, String body) {
    statuses.computeIfAbsent(route, first -> new TreeSet<>()).add(status);
    String lowered = body.toLowerCase(Locale.ROOT);
    String sent = request.encode();
    for (String name : PlantedNames.ALL) {
      String encoded = Base64.getEncoder().encodeToString(name.getBytes(UTF_8));
      if ((lowered.contains(name) || body.contains(encoded)) && !sent.contains(name)) {
        if (user.name().equals(ADMIN)) {
          unseenByAdmin.remove(name);
        } else if (user.hidden().contains(name)) {
          leaks.putIfAbsent(
              route + user.name(),
              "%s tells %s of %s: %s gets %s".formatted(route, user.name(), name, sent, body));
        }
      }
    }
    return new Answer(status, lowered);
  }

  /** An answer may repeat a hidden name, but must be the same as for a name that nothing has. */
  private void compareWithAbsent(
      DescribedRoute route, User user, String field, JsonObject request) {
    JsonObject absent = new JsonObject(request.encode().replace("secret_", "absent_"));
    Set<String> differing = null;
    Map<String, String> ofAbsent = values(overHttp(route, user, absent));
    for (int round = 0; round < ROUNDS; round++) {
      Map<String, String> before = ofAbsent;
      Map<String, String> ofHidden = values(overHttp(route, user, request));
      if (ofHidden.equals(before)) {
        return;
      }
      Map<String, String> after = values(overHttp(route, user, absent));
      if (differing == null) {
        differing = new TreeSet<>(before.keySet());
        differing.addAll(ofHidden.keySet());
      }
      differing.removeIf(
          place ->
              !Objects.equals(before.get(place), after.get(place))
                  || Objects.equals(before.get(place), ofHidden.get(place)));
      if (differing.isEmpty()) {
        return;
      }
      ofAbsent = after;
    }
    leaks.putIfAbsent(
        route + user.name() + field,
        "%s tells %s whether the %s of %s exists, in %s"
            .formatted(route, user.name(), field, request.encode(), differing));
  }

  /** The values in an answer by their places, with the same name for hidden and absent things. */
  private static Map<String, String> values(Answer answer) {
    Map<String, String> values = new HashMap<>(Map.of("status", String.valueOf(answer.status())));
    collect("", Json.decodeValue(answer.body().replace("absent_", "secret_")), values);
    return values;
  }

  private static void collect(String place, Object value, Map<String, String> values) {
    if (value instanceof JsonObject object) {
      object.forEach(field -> collect(place + "/" + field.getKey(), field.getValue(), values));
    } else if (value instanceof JsonArray list) {
      for (int i = 0; i < list.size(); i++) {
        collect(place + "/" + i, list.getValue(i), values);
      }
    } else {
      values.put(place, String.valueOf(value));
    }
  }

  /**
   * Each question must be answered, at least to the super user. The super user sends no commands,
   * so a command must only be well-formed.
   */
  private List<String> neverAnswered(List<DescribedRoute> routes) {
    List<String> silent = new ArrayList<>();
    for (DescribedRoute route : routes) {
      for (String way : List.of(route.toString(), onBridge(route))) {
        SortedSet<Integer> seen = statuses.get(way);
        if (seen != null && (route.isRead() ? !seen.contains(200) : seen.equals(Set.of(400)))) {
          silent.add(way + " " + seen);
        }
      }
    }
    return silent;
  }
}
