package io.gofka.system.matrix;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.Hang;
import io.gofka.support.TestNode;
import io.gofka.system.browser.Browser;
import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.process.DashboardProcess;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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
  private final Path answers;
  private Optional<DashboardProcess> dashboard = Optional.empty();
  private Optional<Browser> browser = Optional.empty();
  private String shownPage = "";

  /**
   * @param files an empty folder
   */
  Cell(MatrixCluster kafka, User user, Path files) throws IOException {
    this.kafka = kafka;
    this.user = user;
    this.files = Files.createDirectories(files);
    String name = "matrix-" + kafka.release().word + "-" + user.word();
    answers = Files.createFile(TestFolders.create(name).resolve("answers.txt"));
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
  void start(Browser forPages) {
    browser = Optional.of(forPages);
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

  private String page() {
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
   * {gofka}}. {@code OPEN PATH} and {@code CLICK LINK} go to a page in the browser.
   *
   * @return the exit code, the status or {@code shows}, a space, and the output
   */
  String run(String step) throws IOException, InterruptedException {
    String line =
        step.replace("{files}", files.toString())
            .replace("{user}", user.word())
            .replace("{member}", kafka.memberId(user))
            .replace("{source}", kafka.bootstrap())
            .replace("{login}", kafka.clientFile(user).toString());
    if (line.contains("{gofka}")) {
      line = line.replace("{gofka}", gofka.address());
    }
    return switch (line.split(" ", 2)[0]) {
      case "gofka" -> command(line);
      case "OPEN", "CLICK" -> show(line);
      default -> request(line);
    };
  }

  /** Keeps the answer in a file, for a person who wants to read what the steps don't check. */
  synchronized void record(String step, String answer) throws IOException {
    Files.writeString(answers, "> %s%n%s%n".formatted(step, answer), StandardOpenOption.APPEND);
  }

  /** A step that is repeated only reads the page again. */
  private String show(String line) {
    Browser window = browser.orElseThrow();
    if (!line.equals(shownPage)) {
      String[] parts = line.split(" ", 2);
      if (parts[0].equals("OPEN")) {
        window.open(page() + parts[1]);
      } else {
        window.click(Kind.LINK, parts[1]);
      }
      shownPage = line;
    }
    return "shows " + window.text();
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
    browser.ifPresent(window -> window.open("about:blank"));
    dashboard.ifPresent(DashboardProcess::close);
    gofka.close();
  }
}
