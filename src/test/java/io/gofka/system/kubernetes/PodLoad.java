package io.gofka.system.kubernetes;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.system.ReplicatedLoad;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A {@link ReplicatedLoad} on the topic "load", in a program that reaches the pods of a {@link
 * Kubernetes}. The test asks for each step with a file, and the program deletes that file.
 */
final class PodLoad implements AutoCloseable {
  private final Path folder = TestFolders.create("load");
  private final ForkedProcess program;

  /**
   * @param connection properties of Kafka's clients, each as NAME=VALUE
   */
  PodLoad(Kubernetes kubernetes, String... connection) {
    List<String> arguments = new ArrayList<>(List.of(folder.toString()));
    arguments.addAll(List.of(connection));
    program = kubernetes.startOnHost(PodLoad.class, arguments);
  }

  /** Waits until every partition has acknowledged a further record. */
  void awaitProgress() throws IOException {
    Path request = Files.createFile(folder.resolve("progress"));
    Await.until("the load answers", LONG_LIMIT, () -> !Files.exists(request) || !program.isAlive());
    if (Files.exists(request)) {
      throw new AssertionError(program.err());
    }
  }

  /** No client has seen an error, and each acknowledged record is there once, at its offset. */
  void endAndCheck() throws IOException {
    awaitProgress();
    Files.createFile(folder.resolve("end"));
    ForkedProcess.Result result = program.await(LIMIT.multipliedBy(2));
    assertEquals(0, result.exitCode(), result::err);
  }

  @Override
  public void close() {
    program.killWithChildren();
  }

  public static void main(String[] args) throws Exception {
    Path progress = Path.of(args[0], "progress");
    Path end = Path.of(args[0], "end");
    Map<String, String> connection = new HashMap<>();
    for (String property : List.of(args).subList(1, args.length)) {
      connection.put(property.split("=", 2)[0], property.split("=", 2)[1]);
    }
    try (var load = new ReplicatedLoad(connection, "load", List.of("none"))) {
      load.start();
      while (!Files.exists(end)) {
        Await.until("a request", LONG_LIMIT, () -> Files.exists(progress) || Files.exists(end));
        load.awaitProgress();
        Files.deleteIfExists(progress);
      }
      assertEquals(List.of(), load.endAndCheck());
    }
  }
}
