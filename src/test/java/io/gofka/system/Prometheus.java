package io.gofka.system;

import static io.gofka.support.Hang.LIMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Ports;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A Prometheus server on 127.0.0.1 that scrapes nodes and evaluates rules once a second. */
public final class Prometheus implements AutoCloseable {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final String address = "127.0.0.1:" + Ports.free();
  private final ForkedProcess process;

  /** One series of a query's result. */
  public record Series(JsonObject labels, double value) {}

  /**
   * @param targets {@code host:port} of the nodes
   */
  public Prometheus(Path folder, List<String> targets, String rules) throws IOException {
    Files.writeString(folder.resolve("rules.yaml"), rules);
    Path config =
        Files.writeString(
            folder.resolve("prometheus.yaml"),
            """
            global: {scrape_interval: 1s, evaluation_interval: 1s}
            rule_files: [rules.yaml]
            scrape_configs:
              - job_name: shop
                static_configs:
                  - targets: %s
            """
                .formatted(new JsonArray(targets).encode()));
    process =
        ForkedProcess.start(
            List.of(
                "prometheus",
                "--config.file=" + config,
                "--storage.tsdb.path=" + folder.resolve("data"),
                "--web.listen-address=" + address));
  }

  /** Runs {@code promtool check}, which must find nothing. */
  public static void check(Path in, String... what) {
    promtool(in, "check", what);
  }

  /** Runs a command of {@code promtool}, which must succeed. */
  public static void promtool(Path in, String name, String... what) {
    List<String> command = Stream.concat(Stream.of("promtool", name), Stream.of(what)).toList();
    try (var promtool = ForkedProcess.start(command, Map.of(), in)) {
      var result = promtool.await(LIMIT);
      assertEquals(0, result.exitCode(), result.all());
    }
  }

  public void awaitReady() {
    Await.until(process::err, () -> process.err().contains("Server is ready"));
  }

  public List<Series> query(String expression) throws IOException, InterruptedException {
    String answer = get(address, "/api/v1/query?query=" + URLEncoder.encode(expression, UTF_8));
    JsonArray result = new JsonObject(answer).getJsonObject("data").getJsonArray("result");
    return IntStream.range(0, result.size())
        .mapToObj(result::getJsonObject)
        .map(
            one ->
                new Series(
                    one.getJsonObject("metric"),
                    Double.parseDouble(one.getJsonArray("value").getString(1))))
        .toList();
  }

  /** The body of an answer that must have the status 200. */
  public static String get(String address, String path) throws IOException, InterruptedException {
    HttpResponse<String> answer =
        HTTP.send(
            HttpRequest.newBuilder(URI.create("http://" + address + path)).build(),
            HttpResponse.BodyHandlers.ofString());
    assertEquals(200, answer.statusCode(), answer.body());
    return answer.body();
  }

  @Override
  public void close() {
    process.close();
  }
}
