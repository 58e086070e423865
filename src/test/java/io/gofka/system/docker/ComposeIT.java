package io.gofka.system.docker;

import static io.gofka.support.Hang.LONG_LIMIT;
import static io.gofka.system.docker.ImageIT.DOCKER_STOP;
import static io.gofka.system.docker.ImageIT.TERMINATED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Alone;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs compose files with Docker Compose: the files in docker/, and a file for Kafka's image. */
@Needs({Need.CONTAINERS, Need.COMPOSE, Need.KCAT})
@Alone
@InLongRuns
class ComposeIT {
  private static final String CLUSTER = "docker/compose.cluster.yaml";
  private static final String TIERED = "docker/compose.tiered.yaml";
  private static final String KCAT = "kcat -m " + Hang.LIMIT.toSeconds() + " -b localhost:";
  private static final String CURL = "curl --silent --noproxy localhost ";
  private static final Pattern ORDER = Pattern.compile("order (\\d+)");

  private ContainerEngine engine;

  @BeforeEach
  void start() throws IOException {
    engine = ContainerEngine.start();
  }

  @AfterEach
  void stop() {
    engine.close();
  }

  @Test
  void fileForKafkasImageNeedsOnlyAnotherName() throws IOException {
    try (var compose = new Compose(engine, PodmanHost.SCRIPTS + "/compose.kafka.yaml")) {
      compose.output("up", "--detach");
      Container client = compose.container("first-order");
      assertEquals("0", engine.output("wait", client.name()), client::log);

      Container broker = compose.container("broker");
      assertEquals(
          "two books", broker.output("gofka consume orders --end --bootstrap localhost:9092"));
      assertTrue(
          broker.log().matches("(?s).*WARN [^\n]*KAFKA_SECURITY_PROTOCOL[^\n]* secures nothing.*"),
          broker::log);
    }
  }

  @Test
  void singleNodeServesThisMachineAndKeepsItsRecords() throws IOException {
    try (var compose = new Compose(engine, "docker/compose.yaml")) {
      compose.output("up", "--detach", "--wait");
      engine.outputOnHost("echo hello | " + KCAT + "9092 -P -t greetings");
      compose.output("down");
      compose.output("up", "--detach", "--wait");
      assertEquals("hello", engine.outputOnHost(KCAT + "9092 -C -e -q -t greetings"));
      assertTrue(engine.outputOnHost(CURL + "--fail http://localhost:8080/").contains("Gofka"));
    }
  }

  @Test
  void clusterOfTheMakefileLosesNoOrderWhenContainersAreKilled() throws IOException {
    try (var compose = new Compose(engine, CLUSTER)) {
      compose.make("run-all");
      Container consumer = compose.container("gofka-consumer");
      awaitOrdersUpTo(consumer, 30);
      assertTrue(engine.outputOnHost(CURL + "--fail http://localhost:8080/").contains("Gofka"));

      List<Container> killed =
          List.of(compose.container("gofka-broker1"), compose.container("gofka-controller1"));
      killed.forEach(Container::kill);
      awaitOrdersUpTo(consumer, orders(consumer).last() + 100);

      killed.forEach(container -> container.start().awaitHealthy());
      compose.container("gofka-broker2").output("gofka brokers --wait " + Hang.LIMIT.toSeconds());
      String partitions = engine.outputOnHost(KCAT + "9092 -L -t orders");
      assertEquals(
          6,
          Pattern.compile("isrs: \\d,\\d,\\d").matcher(partitions).results().count(),
          partitions);

      long startNanos = System.nanoTime();
      compose.make("stop");
      Hang.assertWithin(DOCKER_STOP.multipliedBy(3), startNanos, "the stop in three steps");
      for (ComposeFile.Service node : ComposeFile.read("compose.cluster.yaml").nodes()) {
        Container stopped = compose.container(node.name());
        assertEquals("" + TERMINATED, stopped.inspect(".State.ExitCode"), stopped::log);
      }
      compose.make("clean");
      assertEquals(
          "", engine.output("volume", "ls", "--quiet", "--filter=name=" + engine.name("")));
    }
  }

  private static NavigableSet<Integer> orders(Container consumer) {
    TreeSet<Integer> numbers = new TreeSet<>();
    ORDER
        .matcher(consumer.log())
        .results()
        .forEach(it -> numbers.add(Integer.valueOf(it.group(1))));
    return numbers;
  }

  /** The producer numbers its orders from 1 on. */
  private static void awaitOrdersUpTo(Container consumer, int last) {
    Await.slowlyUntil(
        () -> "the orders up to " + last + ":\n" + consumer.log(),
        () -> orders(consumer).headSet(last, true).size() == last);
  }

  @Test
  void clusterWithABucketUploadsWhatItsProducerWrites() throws IOException {
    ComposeFile file = ComposeFile.read("compose.tiered.yaml");
    engine.provideSeaweedFs(file.services().get("bucket").values().get("image").toString());
    try (var compose = new Compose(engine, CLUSTER, TIERED)) {
      compose.make("run-all", "TIERED=1");
      String list = CURL + "'http://localhost:8333/archive?list-type=2'";
      String keys = " --aws-sigv4 aws:amz:us-east-1:s3 --user gofka:gofka-demo-secret";
      String emptyBody = " -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD'";
      engine.outputOnHost(list + keys + emptyBody + " --fail");
      Await.slowlyUntil(
          () -> "an upload: " + engine.outputOnHost(list + keys + emptyBody),
          LONG_LIMIT,
          () -> engine.outputOnHost(list + keys + emptyBody).contains(".manifest"));
      assertTrue(engine.outputOnHost(list).contains("AccessDenied"));
      String otherKeys = keys.replace("demo-secret", "other-secret");
      String status = " --output /dev/null --write-out '%{http_code}'";
      assertEquals("403", engine.outputOnHost(list + otherKeys + emptyBody + status));

      compose.container("gofka-broker1").output("nc -z bucket 8333");
      assertNotEquals(0, compose.container("gofka-consumer").exec("nc -z bucket 18333").exitCode());
    }
  }
}
