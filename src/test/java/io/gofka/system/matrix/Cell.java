package io.gofka.system.matrix;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.Hang;
import io.gofka.support.TestNode;
import io.gofka.system.process.DashboardProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One user at one release, with a dashboard, and with an empty Gofka for mirrors and restores. */
final class Cell implements AutoCloseable {
  private final HttpClient http = HttpClient.newHttpClient();
  private final MatrixCluster kafka;
  private final User user;
  private final Path files;
  private final TestNode gofka = new TestNode();
  private Optional<DashboardProcess> dashboard = Optional.empty();

  /**
   * @param files an empty folder
   */
  Cell(MatrixCluster kafka, User user, Path files) throws IOException {
    this.kafka = kafka;
    this.user = user;
    this.files = Files.createDirectories(files);
    Files.writeString(files.resolve("lines.txt"), "a\nb\n");
    Files.writeString(files.resolve("password.txt"), "a long password\n");
    Files.writeString(files.resolve("order.avsc"), "\"string\"");
    Files.writeString(
        files.resolve("applied.yaml"),
        """
        topics:
          applied: {partitions: 1}
          speed: {partitions: 2, settings: {retention.ms: 30d, segment.ms: 1d}}
        """);
  }

  /** Starts the dashboard and Gofka, which commands for Kafka don't need. */
  void start() {
    dashboard = Optional.of(kafka.dashboard(user));
    gofka.start();
  }

  User user() {
    return user;
  }

  /** The words of this cell in the files of steps, by precedence. */
  String[] words() {
    String release = kafka.release().word;
    return new String[] {release + " " + user.word(), release, user.word()};
  }

  String page() {
    return dashboard.orElseThrow().page();
  }

  TestNode gofka() {
    return gofka;
  }

  /** What the dashboard has logged. */
  String log() {
    return dashboard.orElseThrow().process().err();
  }

  /**
   * Runs the line of a step. It may contain {@code {files}}, {@code {user}}, {@code {member}},
   * {@code {source}} and {@code {login}}. A command goes to Kafka, unless it has {@code --bootstrap
   * {gofka}}.
   *
   * @return the exit code or status, a space, and the output
   */
  String run(String step) throws IOException, InterruptedException {
    String line =
        step.replace("{files}", files.toString())
            .replace("{user}", user.word())
            .replace("{member}", kafka.memberId(user))
            .replace("{source}", kafka.bootstrap())
            .replace("{login}", kafka.clientFile(user).toString())
            .replace("{gofka}", gofka.address());
    return line.startsWith("gofka ") ? command(line) : request(line);
  }

  private String command(String line) {
    List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
    words.remove(0);
    if (!words.contains("--bootstrap")) {
      words.add("--bootstrap=" + kafka.bootstrap());
      words.add("--command-config=" + kafka.clientFile(user));
    }
    words.add("--timeout=" + Hang.LIMIT.toSeconds() / 2);
    CommandLineCalls calls = new CommandLineCalls();
    return calls.run(words) + " " + calls.out + calls.err;
  }

  private String request(String line) throws IOException, InterruptedException {
    String[] parts = line.split(" ", 3);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(page() + "/api/v1" + parts[1]))
            .header("Content-Type", "application/json")
            .method(parts[0], BodyPublishers.ofString(parts.length > 2 ? parts[2] : "", UTF_8))
            .timeout(Hang.LIMIT)
            .build();
    var response = http.send(request, BodyHandlers.ofString(UTF_8));
    return response.statusCode() + " " + response.body();
  }

  @Override
  public void close() {
    dashboard.ifPresent(DashboardProcess::close);
    gofka.close();
  }
}
