package io.gofka;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.node.config.ConfigMistakesException;
import io.gofka.support.InCi;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.spi.SLF4JServiceProvider;

/** Nodes in programs that don't log with Logback, each in a process of its own. */
class EmbeddedNodeTest {
  private static final List<String> GOOD_END =
      List.of("a node at 127.0.0.1", "refused", "the program goes on");

  @TempDir private Path folder;

  @Test
  @InCi
  void nodeRunsWhereNobodyLogs() throws Exception {
    assertEquals(GOOD_END, run(withoutLogback()));
  }

  @Test
  @InCi
  void nodeRunsWithAnotherLibraryThatLogs() throws Exception {
    Path service =
        folder.resolve("classes/META-INF/services/" + SLF4JServiceProvider.class.getName());
    Files.createDirectories(service.getParent());
    Files.writeString(service, OtherLogging.class.getName());
    List<String> lines = run(folder.resolve("classes") + File.pathSeparator + withoutLogback());
    assertEquals("logging of another kind", lines.get(0));
    assertEquals(GOOD_END, lines.subList(1, lines.size()));
  }

  @Test
  void wrongSettingsAreAnException() {
    ConfigMistakesException mistakes =
        assertThrows(
            ConfigMistakesException.class,
            () ->
                EmbeddedNode.start(
                    Map.of("server.dataa_dir", "x", "kafka.num.partitions", "many")));
    assertEquals(2, mistakes.mistakes().size(), mistakes::getMessage);
    assertTrue(mistakes.getMessage().contains("server.dataa_dir"), mistakes::getMessage);
  }

  private static String withoutLogback() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> !entry.contains("logback"))
        .collect(Collectors.joining(File.pathSeparator));
  }

  private List<String> run(String classPath) throws IOException, InterruptedException {
    Path out = folder.resolve("out");
    Path errors = folder.resolve("errors");
    Process process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                EmbeddingProgram.class.getName(),
                folder.resolve("data").toString())
            .redirectOutput(out.toFile())
            .redirectError(errors.toFile())
            .start();
    try {
      assertTrue(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS), "the program still runs");
      assertEquals(0, process.exitValue(), Files.readString(errors));
      return Files.readAllLines(out);
    } finally {
      process.destroyForcibly();
    }
  }
}
