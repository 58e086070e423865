package io.gofka.cli.connect;

import static io.gofka.tools.connect.MockWorker.SINK;
import static io.gofka.tools.connect.MockWorker.SOURCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Ports;
import io.gofka.tools.connect.MockWorker;
import io.gofka.tools.connect.MockWorker.Answer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code gofka connectors} with workers that are in every kind of trouble. */
@InLongRuns
class ConnectorsCommandTest {
  private static final String TRACE =
      "org.a.Outer: Failed\n\tat a.B.c(B.java:1)\nCaused by: org.b.Sql: Login with 4711 fails";

  private static final String ONLY_STARTED =
      "only starts its tasks, which can still fail. To see whether they run: gofka connectors --connect";

  @RegisterExtension static final TestNode NODE = TestNode.inMemory();

  private final MockWorker worker = new MockWorker().with("shop", SOURCE, "pin", "4711");
  private final MockWorker other = new MockWorker();
  private String urls = worker.url();
  private String bootstrap = NODE.address();
  private String timeout = "120";

  @TempDir private Path folder;

  @AfterEach
  void stopWorkers() {
    worker.close();
    other.close();
  }

  /** The exit code, a space, and all output. */
  private String run(String line, String... more) {
    List<String> words = new ArrayList<>(List.of(("connectors " + line).split(" +")));
    words.addAll(List.of("--connect", urls, "-b", bootstrap, "--timeout", timeout));
    words.addAll(List.of(more));
    CommandLineCalls calls = new CommandLineCalls();
    return calls.run(words) + " " + calls.out + calls.err;
  }

  private static void assertHas(String output, String start, String... parts) {
    assertTrue(output.startsWith(start), output);
    List.of(parts).forEach(part -> assertTrue(output.contains(part), output));
  }

  private String file(String text) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "", ""), text).toString();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void firstLineHasTheRootCauseAndNoOutputHasASecret(boolean isOld) {
    worker.isOld = isOld;
    worker.with("fine", SOURCE).fail("shop", TRACE);

    assertHas(run("--strict"), "3 shop has failed. Task 0: Sql: Login with (hidden) fails.\n");
    for (String line : List.of("--json", "describe shop --trace", "describe shop --json")) {
      assertHas(run(line), "0 ", "(hidden)");
      assertFalse(run(line).replace(urls.substring(7), "").contains("4711"), line);
    }
    assertHas(run("restart shop"), "0 Connector 'shop': restarted task 0.", ONLY_STARTED);
    assertEquals(List.of("POST /connectors/shop/tasks/0/restart"), worker.changes());
    assertHas(run("--strict"), "0 All 2 connectors are running.");
    assertEquals(isOld, run("").contains("has version 2.8.2, which has no health check"));
  }

  @Test
  void sinkIsBehindByTheAgeOfItsOldestUncommittedRecord() throws Exception {
    NODE.admin().createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
    long writtenMs = System.currentTimeMillis() - 3 * 3_600_000;
    NODE.producer(Map.of()).send(new ProducerRecord<>("orders", 0, writtenMs, "k", "v")).get();
    var start = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0));
    NODE.admin().alterConsumerGroupOffsets("connect-out", start).all().get();
    worker.with("out", SINK, "topics", "orders", "errors.deadletterqueue.topic.name", "dead");
    worker.with("new", SINK, "topics", "orders");

    assertHas(run("describe out"), "0 out is behind. It is 3 h behind.", "Dead letters: dead");
    assertHas(run(""), "0 out is behind.", "? (no commit found)");
    assertFalse(run("").contains("Warning"));
    for (int i = 0; i < 30; i++) {
      worker.with("more" + i, SINK);
    }
    assertHas(run(""), "0 out is behind.");

    worker.clusterId = "elsewhere";
    assertHas(run("--strict"), "3 All 33", "The workers use another Kafka cluster");
    assertFalse(run("").contains("no commit"));
    bootstrap = "127.0.0.1:" + Ports.free();
    assertHas(run("--strict"), "3 All 33", "The lag of sinks is unknown");
  }

  @Test
  void missingTopicOfASinkIsNotedIfTheWorkersUseTheseBrokers() throws Exception {
    NODE.admin().createTopics(List.of(new NewTopic("lines", 1, (short) 1))).all().get();
    worker.with("copy", SINK, "topics", "lines, linez, ${env:TOPIC}");
    assertFalse(run("").contains("linez"));

    worker.clusterId = NODE.admin().describeCluster().clusterId().get();
    assertHas(run("--strict"), "3 ", "a topic that doesn't exist: linez of copy.");
    assertFalse(NODE.admin().listTopics().names().get().contains("linez"));
  }

  @Test
  void firstLinesNameTheDeadLettersOfAFailedSink() {
    worker.with("out", SINK, "errors.deadletterqueue.topic.name", "dead").fail("out", TRACE);
    assertHas(run(""), "0 out has failed.", "\nout writes its dead letters to topic dead.\n");
  }

  @Test
  void misspeltSettingGetsAWarning() {
    assertHas(run("set shop tsks.max=2"), "0 ", "no setting tsks.max; did you mean tasks.max?");
    assertFalse(run("set shop tasks.max=2 own.setting=1").contains("Warning"));
  }

  @Test
  void classThatIsNotInstalledIsToldInASentence() throws IOException {
    Answer dump =
        MockWorker.error(400, "a.B: Failed to find any class that implements Connector and which");
    worker.instead = request -> request.contains("plugins/Typo") ? dump : null;
    assertEquals(
        "1 The class Typo isn't installed on the workers. 'gofka connectors plugins' lists the"
            + " installed classes.\n",
        run("create", file("name=a\nconnector.class=Typo")));
  }

  @Test
  void createPassesOverAWorkerThatIsDown() throws IOException {
    other.close();
    urls = other.url() + "," + worker.url();
    assertHas(run("create", file("name=a\nconnector.class=S")), "0 Connector 'a' is created.");
  }

  @Test
  void doctorDoesNotWaitItsTimeoutForAWorkerThatHangs() {
    worker.instead = request -> request.contains("expand") ? MockWorker.SILENCE : null;
    CommandLineCalls doctor = new CommandLineCalls();
    var words = List.of("doctor", "-b", bootstrap, "--connect", urls, "--timeout", "3600");
    assertHas(doctor.run(words) + " " + doctor.out, "3 ", "in time.");
  }

  @Test
  void createsFromEachFormOfFileAndNeverReplaces() throws IOException {
    String json = "{\"name\":\"a\",\"config\":{\"connector.class\":\"S\",\"tasks.max\":2}}";
    assertHas(run("create --dry-run", file(json)), "0 The settings of connector 'a' are valid");
    assertNull(worker.config("a"));
    assertHas(run("create", file(json)), "0 Connector 'a' is created.", ONLY_STARTED);
    assertEquals(
        JsonObject.of("name", "a", "connector.class", "S", "tasks.max", "2"), worker.config("a"));
    assertHas(run("create", file("name=a\nconnector.class=T")), "1 ", "already exists");
    assertHas(run("create --name b", file("{\"connector.class\":\"S\"}")), "0 Connector 'b'");
    assertHas(run("create", file("{\"config\":{},\"state\":1}")), "2 ", "but it has state");
    assertFalse(run("create", file("{\"pin\": s3cr3t}")).contains("s3cr3t"));
  }

  @Test
  void errorsOfThePluginStandByTheirSettingsAndNothingIsChanged() throws IOException {

    assertHas(
        run("set shop tasks.max=x", "--file", file("pin=wrong-one")),
        "1 pin: The database refuses (hidden)\ntasks.max: Invalid value x");
    assertHas(run("set shop database.password=x"), "2 ", "Give it with --file");
    assertHas(run("set shop --unset typo"), "1 typo isn't set");
    assertEquals(List.of(), worker.changes());
  }

  @Test
  void maskedValueIsNeverWrittenBack() throws IOException {
    worker.with("db", SOURCE, "pin", "4711", "url", "db://ann:s3@old", "note", "n");
    String shown = "pin=(hidden)\nurl=db://(hidden)@old\ntasks.max=3";

    assertHas(
        run("set db --unset note", "--file", file(shown)),
        "0 Connector 'db' is changed.",
        ONLY_STARTED);
    assertEquals(
        JsonObject.of("name", "db", "connector.class", SOURCE, "pin", "4711")
            .put("url", "db://ann:s3@old")
            .put("tasks.max", "3"),
        worker.config("db"));
    assertHas(run("set db", "--file", file("url=db://(hidden)@new")), "1 url has a hidden part");
    assertHas(run("create", file("name=c\nconnector.class=S\n" + shown)), "1 ", "a hidden part");
    assertEquals(1, worker.changes().size());
  }

  @Test
  void secretGoesToAnotherHostOnlyIfItIsGivenAgain() throws IOException {
    assertHas(
        run("set shop db.hostname=mine --dry-run"), "1 db.hostname decides", "give pin again");
    assertFalse(worker.requests.toString().contains("validate"));
    assertHas(run("set shop db.hostname=mine", "--file", file("pin=1")), "0 ");
    assertHas(
        run("set shop tasks.max=${env:A}"), "1 tasks.max: The plugin refuses the value behind");
  }

  @Test
  void allSettingsAreHiddenIfThePluginDoesNotTellItsPasswords() {
    worker.with("shop", SOURCE, "pin", "geheim");
    worker.instead = request -> request.contains("plugins/") ? MockWorker.error(500, "No") : null;
    assertHas(run("describe shop --json"), "0 ", "\"pin\" : \"(hidden)\"");
  }

  @Test
  void statesComeFromAHealthyWorker() {
    worker.fail("shop", TRACE);
    other.with("shop", SOURCE);
    other.instead =
        request -> request.equals("GET /health") ? MockWorker.error(500, "Stuck") : null;
    urls = other.url() + "," + worker.url();
    assertHas(run(""), "0 shop has failed.", "isn't healthy");
  }

  @Test
  void pausesStopsResetsAndDeletes() {
    assertHas(run("pause shop"), "0 Connector 'shop' is being paused.");
    assertHas(run("--strict"), "0 shop is paused. No data flows");
    assertHas(run("reset-offsets shop --yes"), "1 ", "'gofka connectors stop shop'");
    assertHas(run("stop shop"), "0 ");
    assertHas(run("offsets shop"), "0 ", "{\"row\":7}");
    assertHas(run("reset-offsets shop --yes"), "0 Deletes 1 offset of connector 'shop'", "Done.");
    assertHas(run("resume shop"), "0 ");
    assertHas(run("delete shop --dry-run"), "0 ", "Nothing has been changed");
    assertHas(run(""), "0 shop is running.");
    assertHas(run("delete shop --yes"), "0 ", "Done.");
    assertHas(run("pause shop --json"), "1 ", "CONNECT_NOT_FOUND", "There is no connector 'shop'");
  }

  @Test
  void olderWorkerIsToldWhichReleaseItNeeds() {
    worker.isOld = true;
    assertHas(run("stop shop"), "1 Stopping a connector needs Kafka 3.5");
    assertHas(run("offsets shop"), "1 Showing offsets needs Kafka 3.5");
    assertHas(run("--json"), "0 ", "\"level\" : \"INFO\"", "OLDER");
  }

  @Test
  void workerThatIsDownIsPassedOverButNeverLooksHealthy() {
    other.close();
    urls = other.url() + "," + worker.url();
    assertHas(run("--strict"), "3 A worker isn't available.", "connection refused", "shop");
    assertHas(run("pause shop"), "0 ");
    urls = other.url();
    assertHas(run(""), "1 The Connect worker at " + urls + " can't be reached");
  }

  @Test
  void changeWithoutAnAnswerIsNotSentAgain() {
    other.instead = request -> MockWorker.SILENCE;
    urls = other.url() + "," + other.url();
    timeout = "1";
    assertHas(run("pause shop"), "1 The Connect worker at " + other.url());
    assertTrue(other.changes().size() <= 1, other.requests::toString);
    assertHas(run(""), "1 The Connect worker at " + other.url());
  }

  @Test
  void rebalanceIsAwaitedByChangesAndShownByTheList() {
    Answer conflict = MockWorker.error(409, "Cannot complete request (e.g. worker rebalance)");
    AtomicInteger left = new AtomicInteger(2);
    worker.instead = request -> left.getAndDecrement() > 0 ? conflict : null;
    assertHas(run("pause shop"), "0 ");
    assertHas(run("resume shop"), "0 ");

    worker.isOld = true;
    worker.instead = request -> request.contains("health-check") ? conflict : null;
    assertHas(run("--strict"), "3 shop may not be running.", "is rebalancing");
  }

  @Test
  void redirectIsNotFollowedAndTheLoginGoesOnlyToTheWorker() throws IOException {
    worker.location = other.url() + "/";
    worker.instead = request -> new Answer(307, "");
    String password = file("s3");

    assertHas(
        run("", "--connect-user", "ann", "--connect-password-file", password), "1 ", "redirect");
    assertEquals(List.of("Basic YW5uOnMz"), worker.logins);
    assertEquals(List.of(), other.requests);

    worker.instead = request -> new Answer(401, "<html>");
    assertHas(run(""), "1 ", "needs a login", "--connect-user");
    worker.instead = request -> new Answer(200, "{}");
    assertHas(run(""), "1 ", "doesn't answer as a Connect worker does");
  }

  @Test
  void namesAndTextOfAWorkerStayText() {
    String name = "a/../b?c \u001b[2J\nforged";
    worker.with(name, SOURCE, "note", name).fail(name, "a.B: \u001b[31m\nforged");
    for (String output : List.of(run(""), run("describe --trace", name), run("restart", name))) {
      assertHas(output, "0 ");
      assertFalse(output.contains("\u001b") || output.contains("\nforged"), output);
    }
    assertHas(run("pause .."), "1 The name of a connector can't be '..'");
    assertEquals(1, worker.changes().size());
  }

  @Test
  void requestsForTheListDoNotGrowWithTheConnectors() {
    for (int i = 1; i < 500; i++) {
      worker.with("c" + i, SOURCE, "pin", "p" + i);
    }
    assertHas(run(""), "0 All 500 connectors are running.");
    assertEquals(5, worker.requests.size(), worker.requests::toString);
  }
}
