package io.gofka.system.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.GofkaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Most of a node's start is the loading of classes, and the first run of their code. */
@InLongRuns
class StartBudgetIT {
  /** Without lambdas, and without the JDK's classes, which differ between its versions. */
  private static final int MAX_CLASSES = 2_200;

  private static final String COUNTED =
      "(io\\.gofka|io\\.vertx|io\\.netty|ch\\.qos|org\\.(slf4j|yaml|pcollections))\\..*";

  private static final String NOT_NEEDED =
      "(picocli|com\\.google|com\\.fasterxml|io\\.smallrye|io\\.vertx\\.ext)\\..*";

  @TempDir Path folder;

  @Test
  void singleNodeLoadsFewClassesUntilItIsReady() throws Exception {
    Path log = folder.resolve("loaded.txt");
    var settings =
        BrokerSettings.named("start-budget")
            .withJvmOption("-Xlog:class+load:file=" + log + ":none");
    List<String> classes;
    try (var node = new GofkaProcess(settings)) {
      node.start();
      classes =
          Files.readAllLines(log).stream()
              .map(line -> line.split(" ", 2)[0])
              .filter(name -> !name.contains("$$"))
              .toList();
    }
    assertTrue(classes.contains("io.gofka.node.GofkaNode"));
    assertEquals(List.of(), classes.stream().filter(name -> name.matches(NOT_NEEDED)).toList());
    long count = classes.stream().filter(name -> name.matches(COUNTED)).count();
    assertTrue(count <= MAX_CLASSES, count + " classes");
  }
}
