package io.gofka.cli.connect;

import static io.gofka.tools.connect.MockWorker.SINK;
import static io.gofka.tools.connect.MockWorker.SOURCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.tools.connect.MockWorker;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Connectors in {@code export}, {@code diff} and {@code apply}. */
@InCi
class ConnectorsInFilesTest {
  private static final String FILE =
      """
      connectors:
        shop-in:
          settings:
            connector.class: org.example.TableSource
            tasks.max: %s
            db.password: ${file:/on/the/worker:password}
          secrets:
            pin: ${file:%s:pin}
      owns:
        connectors: [shop-*]
      """;

  @RegisterExtension static final TestNode NODE = TestNode.inMemory();

  private final MockWorker worker = new MockWorker();
  private List<String> workers = List.of("--connect", worker.url());

  @TempDir private Path folder;

  @AfterEach
  void stopWorker() {
    worker.close();
  }

  private String file(String tasks) throws IOException {
    Path secrets = Files.writeString(folder.resolve("secrets"), "pin=geheim");
    return write(FILE.formatted(tasks, secrets));
  }

  private String write(String text) throws IOException {
    return Files.writeString(folder.resolve("cluster.yaml"), text).toString();
  }

  private String run(int exitCode, String... arguments) {
    List<String> words = new ArrayList<>(List.of(arguments));
    words.addAll(List.of("-b", NODE.address(), "--timeout", "120"));
    words.addAll(workers);
    CommandLineCalls calls = new CommandLineCalls();
    int actual = calls.run(words);
    String output = calls.out.toString() + calls.err;
    assertEquals(exitCode, actual, output);
    assertFalse(output.contains("geheim"), output);
    return output;
  }

  private static void assertHas(String output, String... parts) {
    List.of(parts).forEach(part -> assertTrue(output.contains(part), output));
  }

  @Test
  void applyResolvesSecretsKeepsThemAndChecksBeforeItChanges() throws IOException {
    assertHas(run(3, "diff", file("1")), "+ connector shop-in");
    run(0, "apply", file("1"), "--yes");
    assertEquals(
        JsonObject.of("name", "shop-in", "connector.class", SOURCE, "tasks.max", "1")
            .put("db.password", "${file:/on/the/worker:password}")
            .put("pin", "geheim"),
        worker.config("shop-in"));
    run(0, "diff", file("1"));

    worker.config("shop-in").put("pin", "rotated");
    assertHas(run(1, "apply", file("x"), "--yes"), ":5: ", "tasks.max: Invalid value x");
    assertHas(run(0, "apply", file("2"), "--yes"), "tasks.max: 1 -> 2");
    assertEquals("rotated", worker.config("shop-in").getString("pin"));
    run(0, "apply", file("2"), "--yes", "--set-passwords");
    assertEquals("geheim", worker.config("shop-in").getString("pin"));
  }

  @Test
  void secretWithAnInnocentNameIsHiddenInErrorsAndGetsAWarning() throws IOException {
    Path secrets = Files.writeString(folder.resolve("secrets"), "s=geheim");
    String text =
        "connectors: {a: {settings: {connector.class: S}, secrets: {%s: '${file:%s:s}'}}}";
    assertHas(run(1, "apply", write(text.formatted("tasks.max", secrets)), "-y"), "value (hidden)");
    assertHas(run(0, "apply", write(text.formatted("note", secrets)), "-y"), "value of note of a");
    String salt = MockWorker.OF_TRANSFORM;
    assertHas(run(0, "apply", write(text.formatted(salt, secrets)), "-y"), salt + " of a");
    assertFalse(run(0, "apply", write(text.formatted("pin", secrets)), "-y").contains("value of"));
  }

  @Test
  void onlyDeleteRemovesAndOnlyWhatTheFileOwns() throws IOException {
    worker.with("shop-in", SOURCE, "note", "n").with("shop-old", SINK).with("other", SINK);
    run(0, "apply", file("1"), "--yes");
    assertHas(
        run(3, "diff", file("1")),
        "- connector shop-old\n    on the workers at " + worker.url(),
        "note is removed");

    run(0, "apply", file("1"), "--yes", "--delete");
    assertNull(worker.config("shop-old"));
    assertNotNull(worker.config("other"));
    assertFalse(worker.config("shop-in").containsKey("note"));
  }

  @Test
  void exportHasReferencesAndNoDrift() throws IOException {
    worker.with(
        "a-b", SINK, "pin", "geheim", "url", "db://u:geheim@h", "wait.ms", "60000", "e", "");
    String text = run(0, "export", "--only", "connectors", "--owns");
    assertHas(text, "pin: ${env:CONNECTOR_A_B_PIN}", "url: ${env:CONNECTOR_A_B_URL}", "ms: 60000");
    run(0, "diff", write(text));
  }

  @Test
  void secretInTheFileIsRefused() throws IOException {
    String connector = "connectors: {a: {settings: {connector.class: S, %s: geheim}}}";
    assertHas(run(1, "diff", write(connector.formatted("db.password"))), "below 'secrets'");
    worker.with("a", "S", "pin", "geheim");
    assertHas(run(3, "diff", write(connector.formatted("pin"))), "below 'secrets'");
  }

  @Test
  void referenceInsideAPasswordCannotBeCompared() throws IOException {
    String connector = "connectors: {a: {settings: {connector.class: S, %s: '%s'}}}";
    String inside = "db://u:${file:/x:pw}@host";
    worker.with("a", "S", "pin", inside, "uri", "db://u:geheim@host");
    assertHas(run(3, "diff", write(connector.formatted("pin", inside))), "below 'secrets'");

    run(0, "apply", write(connector.formatted("pin", "${file:/x:pw}")), "-y");
    run(0, "apply", write(connector.formatted("uri", inside)), "-y");
    assertEquals(inside, worker.config("a").getString("uri"));
  }

  @Test
  void unknownConnectorsAreNeverTakenAsNone() throws IOException {
    worker.with("shop-old", SINK).clusterId = "elsewhere";
    assertHas(run(1, "apply", file("1"), "--yes", "--delete"), "another Kafka cluster");
    assertEquals(List.of(), worker.changes());
    worker.close();
    assertHas(run(1, "apply", file("1"), "--yes", "--delete"), "can't be reached");
    assertHas(run(1, "export"), "can't be reached", "--only exports a part");
    workers = List.of();
    assertHas(run(1, "diff", file("1")), "--connect");
    assertHas(run(1, "export", "--only", "connectors"), "--connect");
    assertFalse(run(0, "export", "--owns").contains("connectors"));
  }

  @Test
  void startAppliesTheRestOfAFileWithConnectors() throws Exception {
    String file = write("topics: {orders: {}}\n" + FILE.formatted("1", "/nowhere"));
    try (TestNode node = TestNode.inMemory().with("server.cluster_file", file)) {
      assertEquals(Set.of("orders"), node.start().admin().listTopics().names().get());
    }
  }
}
