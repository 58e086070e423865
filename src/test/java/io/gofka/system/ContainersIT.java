package io.gofka.system;

import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import io.gofka.support.InLongRuns;
import io.gofka.system.docker.ComposeFile;
import io.gofka.system.docker.ComposeFile.Service;
import io.gofka.system.docker.ContainerProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.S3Server;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The containers of docker/ as processes, started and stopped as Docker does it. */
class ContainersIT {
  /** After that, Docker kills a container. */
  private static final Duration DOCKER_STOP = Duration.ofSeconds(10);

  private static final int STOPPED = 143;
  private static final String ENDPOINT = "KAFKA_GOFKA_REMOTE_ENDPOINT";

  private Map<String, ContainerProcess> containers = Map.of();

  @AfterEach
  void stop() {
    containers.values().forEach(ContainerProcess::close);
  }

  private void start(String file) {
    start(ComposeFile.read(file), service -> Map.of());
  }

  private void start(ComposeFile file, Function<Service, Map<String, String>> otherVariables) {
    containers = ContainerProcess.of(file);
    for (ContainerProcess container : containers.values()) {
      container.service().startsAfter().stream()
          .filter(containers::containsKey)
          .forEach(other -> awaitHealthy(containers.get(other)));
      container.start(otherVariables.apply(container.service()));
    }
    containers.values().forEach(ContainersIT::awaitHealthy);
  }

  private static void awaitHealthy(ContainerProcess container) {
    Await.slowlyUntil(
        () -> container.service().name() + " is healthy:\n" + container.log(),
        container::isHealthy);
  }

  @Test
  void healthyNodeServesClientsOutsideOfItsContainerAndStopsInTime() throws Exception {
    start("compose.yaml");
    ContainerProcess node = containers.get("gofka");
    try (Admin admin = KafkaClients.admin(node.published(9092))) {
      KafkaClients.get(admin.createTopics(List.of(new NewTopic("orders", 3, (short) 1))).all());
    }
    assertEquals(STOPPED, node.stop(DOCKER_STOP), node::log);
  }

  @InLongRuns
  @Test
  void clusterWithABucketUploadsWhatItsProducerWrites() throws Exception {
    ComposeFile file = ComposeFile.read("compose.cluster.yaml", "compose.tiered.yaml");
    Service bucket = file.services().get("bucket");
    String check = ((Map<?, ?>) bucket.values().get("healthcheck")).get("test").toString();
    try (S3Server server = S3Server.ofContainer(script(bucket), check, bucket.environment())) {
      start(
          file,
          service -> {
            Map<String, String> variables = new HashMap<>(server.environment());
            variables.putAll(service.environment());
            variables.computeIfPresent(
                ENDPOINT, (name, url) -> url.replace("bucket:8333", "127.0.0.1:" + server.port()));
            variables.keySet().removeIf(name -> !name.startsWith("AWS_") && !name.equals(ENDPOINT));
            return variables;
          });
      Shell shell = new Shell(containers.get("gofka-broker1").published(9092));
      ForkedProcess producer = shell.start(script(file.services().get("gofka-producer")));
      try (Bucket objects = server.open(bucket.environment());
          Bucket withOtherKeys = server.open(Map.of())) {
        Await.until(
            () -> "an upload: " + producer.out() + producer.err(),
            LONG_LIMIT,
            () ->
                objects.list("", Bucket.Depth.ALL, Bucket.NO_TOKEN).objects().stream()
                    .anyMatch(object -> object.key().endsWith(".manifest")));
        assertThrows(BucketException.class, () -> withOtherKeys.check("check"));
      } finally {
        producer.killWithChildren();
      }
    }
  }

  private static String script(Service service) {
    return service.strings("command").get(0).replace("$$", "$");
  }

  @InLongRuns
  @Test
  void clusterKeepsThreeCopiesAndStopsInTime() throws Exception {
    start("compose.cluster.yaml");
    try (Admin admin = KafkaClients.admin(containers.get("gofka-broker1").published(9092))) {
      var topic = new NewTopic("orders", Optional.of(6), Optional.empty());
      var created = admin.createTopics(List.of(topic));
      assertEquals(3, KafkaClients.get(created.replicationFactor("orders")));
    }
    containers.values().parallelStream()
        .forEach(container -> assertEquals(STOPPED, container.stop(DOCKER_STOP), container::log));
  }
}
