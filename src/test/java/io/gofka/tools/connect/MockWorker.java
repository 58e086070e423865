package io.gofka.tools.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Answers as a worker of Kafka Connect does, with one task for each connector. Its plugins declare
 * the setting {@code pin} as a password, and want a number for {@code tasks.max}.
 */
public final class MockWorker implements AutoCloseable {
  public static final String SINK = "org.example.TableSink";
  public static final String SOURCE = "org.example.TableSource";

  /** A password that only a validation declares, because it belongs to a transformation. */
  public static final String OF_TRANSFORM = "transforms.hash.salt";

  /** Leaves a request without an answer. */
  public static final Answer SILENCE = new Answer(0, "");

  public record Answer(int status, Object body) {}

  /** Each as {@code METHOD /path}, in their order. */
  public final List<String> requests = new CopyOnWriteArrayList<>();

  /** The values of the header {@code Authorization}. */
  public final List<String> logins = new CopyOnWriteArrayList<>();

  /** Gets {@code METHOD /path}, and returns null for the usual answer. */
  public volatile Function<String, Answer> instead = request -> null;

  /** The target of an answer with a status from 300 to 399. */
  public volatile String location = "";

  /** Whether it has only the requests of Kafka 2.8. */
  public volatile boolean isOld;

  public volatile String clusterId = "";

  private final Map<String, JsonObject> configs = new ConcurrentHashMap<>();
  private final Map<String, String> states = new ConcurrentHashMap<>();
  private final Map<String, String> traces = new ConcurrentHashMap<>();
  private final HttpServer server;

  public MockWorker() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    server.createContext("/", this::handle);
    server.start();
  }

  public String url() {
    return "http://" + id();
  }

  private String id() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /**
   * @param settings names and values in turn
   */
  public MockWorker with(String name, String plugin, String... settings) {
    JsonObject config = JsonObject.of("name", name, "connector.class", plugin);
    for (int i = 0; i < settings.length; i += 2) {
      config.put(settings[i], settings[i + 1]);
    }
    configs.put(name, config);
    return this;
  }

  /** Lets the connector's task fail until it is restarted. */
  public MockWorker fail(String name, String trace) {
    traces.put(name, trace);
    return this;
  }

  /** With its secrets; null if there is no such connector. */
  public JsonObject config(String name) {
    return configs.get(name);
  }

  /** The requests that change something. */
  public List<String> changes() {
    return requests.stream().filter(it -> !it.matches("GET .*|.*/validate")).toList();
  }

  public static Answer error(int status, String message) {
    return new Answer(status, JsonObject.of("error_code", status, "message", message));
  }

  private void handle(HttpExchange exchange) throws IOException {
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    requests.add(request);
    logins.addAll(exchange.getRequestHeaders().getOrDefault("Authorization", List.of()));
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    Answer answer = instead.apply(request);
    if (answer == null) {
      answer = usual(request, body.isEmpty() ? new JsonObject() : new JsonObject(body));
    }
    if (!answer.equals(SILENCE)) {
      byte[] bytes = answer.body().toString().getBytes(UTF_8);
      exchange.getResponseHeaders().add("Location", location);
      exchange.sendResponseHeaders(answer.status(), bytes.length == 0 ? -1 : bytes.length);
      exchange.getResponseBody().write(bytes);
      exchange.close();
    }
  }

  private Answer usual(String request, JsonObject body) {
    if (isOld && request.matches("GET /health|.*/(stop|offsets)|GET /connector-plugins/.*")) {
      return error(404, "HTTP 404 Not Found");
    }
    if (request.contains(" /connectors/")) {
      String[] parts = (request + "/").split("/", 4);
      return ofConnector(URLDecoder.decode(parts[2], UTF_8), parts[0] + parts[3], body);
    }
    return switch (request.replaceFirst("plugins/[^/]+", "plugins/*")) {
      case "GET /" ->
          ok(JsonObject.of("version", isOld ? "2.8.2" : "4.1.0", "kafka_cluster_id", clusterId));
      case "GET /health" -> ok(JsonObject.of("status", "healthy"));
      case "GET /connectors?expand=info" -> all("info", this::info);
      case "GET /connectors?expand=status" -> all("status", this::status);
      case "GET /connector-plugins" ->
          ok(JsonArray.of(plugin(SINK, "sink"), plugin(SOURCE, "source")));
      case "GET /connector-plugins/*/config" -> ok(new JsonArray(definitions().toList()));
      case "PUT /connector-plugins/*/config/validate" -> ok(validation(body));
      case "POST /connectors" ->
          configs.putIfAbsent(body.getString("name"), body.getJsonObject("config")) == null
              ? new Answer(201, body)
              : error(409, "Connector " + body.getString("name") + " already exists");
      default -> error(404, "HTTP 404 Not Found");
    };
  }

  private Answer ofConnector(String name, String action, JsonObject body) {
    if (!configs.containsKey(name)) {
      return error(404, "Connector " + name + " not found");
    }
    return switch (action) {
      case "GET config/" -> ok(configs.get(name));
      case "GET status/" -> ok(status(name));
      case "GET topics/" ->
          ok(JsonObject.of(name, JsonObject.of("topics", topics(configs.get(name)))));
      case "GET offsets/" ->
          ok("{\"offsets\":[{\"partition\":{\"table\":\"t\"},\"offset\":{\"row\":7}}]}");
      case "PUT config/" -> done(configs.put(name, body));
      case "PUT pause/" -> done(states.put(name, "PAUSED"));
      case "PUT stop/" -> done(states.put(name, "STOPPED"));
      case "PUT resume/" -> done(states.remove(name));
      case "POST tasks/0/restart/" -> done(traces.remove(name));
      case "POST restart/" -> done(name);
      case "DELETE " -> done(configs.remove(name));
      case "DELETE offsets/" ->
          "STOPPED".equals(states.get(name))
              ? done(name)
              : error(400, "Connectors must be in the STOPPED state");
      default -> error(404, "HTTP 404 Not Found");
    };
  }

  private static JsonArray topics(JsonObject config) {
    return config.containsKey("topic") ? JsonArray.of(config.getString("topic")) : new JsonArray();
  }

  private static Answer ok(Object body) {
    return new Answer(200, body);
  }

  private static Answer done(Object ignored) {
    return new Answer(202, "");
  }

  private Answer all(String part, Function<String, JsonObject> of) {
    Map<String, Object> all = new TreeMap<>();
    configs.keySet().forEach(name -> all.put(name, JsonObject.of(part, of.apply(name))));
    return ok(new JsonObject(all));
  }

  private JsonObject info(String name) {
    JsonObject config = configs.get(name);
    String type = config.getString("connector.class").equals(SINK) ? "sink" : "source";
    return JsonObject.of("name", name, "config", config, "type", type);
  }

  private JsonObject status(String name) {
    JsonObject own =
        JsonObject.of("state", states.getOrDefault(name, "RUNNING"), "worker_id", id());
    JsonObject task = own.copy().put("id", 0);
    if (traces.containsKey(name)) {
      task.put("state", "FAILED").put("trace", traces.get(name));
    }
    return JsonObject.of("name", name, "connector", own, "tasks", JsonArray.of(task));
  }

  private static JsonObject plugin(String name, String type) {
    return JsonObject.of("class", name, "type", type, "version", "1.0");
  }

  private static Stream<JsonObject> definitions() {
    return Stream.of(
            "pin PASSWORD HIGH", "tasks.max INT HIGH", "topics LIST HIGH", "note STRING LOW")
        .map(line -> line.split(" ", -1))
        .map(
            words ->
                JsonObject.of("name", words[0], "type", words[1], "importance", words[2])
                    .put("documentation", "What " + words[0] + " means."));
  }

  private static JsonObject validation(JsonObject config) {
    JsonArray configs = new JsonArray();
    definitions()
        .forEach(
            definition -> {
              String name = definition.getString("name");
              String value = config.getString(name, "1");
              JsonArray errors = new JsonArray();
              if (name.equals("tasks.max") && !value.matches("\\d+")) {
                errors.add("Invalid value " + value + ": Not a number");
              }
              if (name.equals("pin") && value.contains("wrong")) {
                errors.add("The database refuses " + value);
              }
              JsonObject said = JsonObject.of("name", name, "value", value, "errors", errors);
              configs.add(JsonObject.of("definition", definition, "value", said));
            });
    if (config.containsKey(OF_TRANSFORM)) {
      JsonObject definition = JsonObject.of("name", OF_TRANSFORM, "type", "PASSWORD");
      configs.add(JsonObject.of("definition", definition));
    }
    return JsonObject.of("configs", configs);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
