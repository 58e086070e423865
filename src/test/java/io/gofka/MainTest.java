package io.gofka;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.chaos.demo.PortTakenException;
import io.gofka.cli.InputWatch;
import io.gofka.node.directory.FileDataDirectory;
import io.gofka.support.InLongRuns;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real process, as far as it comes without serving anybody. */
@InLongRuns
class MainTest {

  @TempDir private Path folder;
  private final List<String> jvmOptions = new ArrayList<>(List.of("-Xmx128m"));

  private record Ended(int exitCode, List<String> errors) {}

  @Test
  void wrongOptionEndsWithTwoAndTheUsage() throws Exception {
    assertEquals(
        new Ended(
            2,
            List.of(
                "Unknown option: '--foo'", "Usage: gofka [-hV] [COMMAND]", "Try 'gofka --help'.")),
        run("--foo"));
  }

  @Test
  void wrongConfigurationEndsWithOneAndALine() throws Exception {
    Path missing = folder.resolve("missing.yaml");
    assertEquals(
        new Ended(
            1,
            List.of(
                "The configuration has a mistake:", "  " + missing + ": the file doesn't exist")),
        run("server", "--config", missing.toString()));
  }

  @Test
  void ignoredInputIsNamedBeforeTheMistakes() throws Exception {
    Path file = folder.resolve("server.properties");
    Files.writeString(file, "num.io.threads=2\nnum.partitions=none");
    List<String> errors = run("server", "--config", file.toString()).errors;
    assertTrue(errors.get(0).matches("Note: .*num\\.io\\.threads.*"), errors::toString);
    assertEquals("The configuration has a mistake:", errors.get(1));
  }

  @Test
  void dataDirectoryInUseEndsWithOneAndASentence() throws Exception {
    Path file = folder.resolve("node.yaml");
    Files.writeString(
        file, "server.data_dir: " + folder + "\nkafka.listeners: PLAINTEXT://127.0.0.1:0");
    try (FileDataDirectory held = FileDataDirectory.open(folder)) {
      assertEquals(
          new Ended(
              1,
              List.of(
                  "The data directory "
                      + held.path()
                      + " is used by another Gofka process (pid "
                      + ProcessHandle.current().pid()
                      + ").")),
          run("server", "--config", file.toString()));
    }
  }

  @Test
  void portInUseHasItsOwnExitCodeOnlyInADemo() throws Exception {
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Path file = folder.resolve("node.yaml");
      Files.writeString(
          file,
          "server.data_dir: %s\nkafka.listeners: PLAINTEXT://127.0.0.1:%s"
              .formatted(folder.resolve("data"), taken.getLocalPort()));
      assertEquals(1, run("server", "--config", file.toString()).exitCode);

      jvmOptions.add(InputWatch.OPTION);
      assertEquals(
          PortTakenException.EXIT_CODE, run("server", "--config", file.toString()).exitCode);
    }
  }

  @Test
  void warningsOfLibrariesStayOutOfWhatACommandPrints() throws Exception {
    jvmOptions.add("-Dio.netty.eventLoopThreads=few"); // Netty warns of it.
    Ended ended = run("cluster", "--json", "--bootstrap", "127.0.0.1:1", "--timeout", "1");

    assertEquals(1, ended.errors.size(), ended.toString());
    assertTrue(ended.errors.get(0).startsWith("{\"error\":"), ended.toString());
    assertEquals("", Files.readString(folder.resolve("stdout")));
  }

  private Ended run(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(ProcessHandle.current().info().command().orElse("java"));
    command.addAll(jvmOptions);
    command.add("--enable-native-access=ALL-UNNAMED"); // As the manifest of gofka.jar does.
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(List.of(arguments));
    Path errors = folder.resolve("stderr");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectOutput(folder.resolve("stdout").toFile())
            .redirectError(errors.toFile());
    builder.environment().keySet().removeIf(name -> name.matches("(GOFKA|SERVER|KAFKA)_.*"));
    Process process = builder.start();
    try {
      if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
        throw new AssertionError("still running: " + command);
      }
      return new Ended(
          process.exitValue(), Files.readString(errors, StandardCharsets.UTF_8).lines().toList());
    } finally {
      process.destroyForcibly();
    }
  }
}
