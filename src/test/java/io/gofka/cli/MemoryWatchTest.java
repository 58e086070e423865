package io.gofka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.EmbeddedNode;
import io.gofka.Main;
import io.gofka.common.Loggers;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real node whose heap is filled by its own process, which has no option to end then. */
@InLongRuns
class MemoryWatchTest {
  @TempDir Path folder;

  /** Arguments: what happens, and the configuration file. */
  static final class Program {
    private static Object[] kept;

    public static void main(String[] args) throws InterruptedException {
      if (args[0].equals("embedded")) {
        EmbeddedNode.start(Path.of(args[1]));
        logError();
        System.exit(0);
      }
      Main.main(new String[] {"server", "--config", args[1]});
      if (args[0].equals("logged")) {
        logError();
      } else {
        fill();
      }
    }

    private static void logError() {
      try {
        kept = new Object[1 << 30];
      } catch (OutOfMemoryError caught) {
        Loggers.of(Program.class).error("A task failed", new IllegalStateException(caught));
      }
    }

    /** As an event loop does, it goes on after each error. */
    @SuppressWarnings("EmptyCatch")
    private static void fill() {
      while (true) {
        try {
          kept = new Object[] {kept, new byte[1_000]};
        } catch (OutOfMemoryError ignored) {
          // The next attempt follows.
        }
      }
    }
  }

  private ForkedProcess.Result run(String what, String collector) throws IOException {
    Path file = folder.resolve("node.yaml");
    Files.writeString(
        file,
        "server.data_dir: "
            + folder.resolve("data")
            + "\nhttp.port: 0\nkafka.listeners: PLAINTEXT://127.0.0.1:0");
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    return ForkedProcess.run(
        Java.command(
            "64m",
            List.of(
                "-XX:TieredStopAtLevel=1",
                collector,
                "-cp",
                classPath,
                Program.class.getName(),
                what,
                file.toString())),
        Duration.ofMinutes(2));
  }

  private static void assertEnded(ForkedProcess.Result result) {
    assertEquals(MemoryWatch.EXIT_CODE, result.exitCode(), result::all);
    assertTrue(result.all().contains(ServerRunner.READY), result::all);
    assertTrue(result.err().contains("The node is out of memory and ends"), result::all);
  }

  @Test
  void nodeWhoseHeapIsFullEnds() throws IOException {
    assertEnded(run("full", "-XX:+UseG1GC"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-XX:+UseSerialGC", "-XX:+UseParallelGC"})
  void nodeEndsWithOtherCollectors(String collector) throws IOException {
    assertEnded(run("full", collector));
  }

  @Test
  void nodeEndsWhenATaskHasFailedForLackOfMemory() throws IOException {
    assertEnded(run("logged", "-XX:+UseSerialGC"));
  }

  @Test
  void embeddedNodeLeavesItsProcessAlone() throws IOException {
    ForkedProcess.Result result = run("embedded", "-XX:+UseSerialGC");
    assertEquals(0, result.exitCode(), result::all);
  }
}
