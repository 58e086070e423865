package io.gofka.system.docker;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.system.process.Await;
import io.gofka.system.process.ClassArchive;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The image's own scripts and files in a folder, which stands for the root of a container. */
final class ImageContainer implements AutoCloseable {
  private static final Path SCRIPTS = ComposeFile.FOLDER.resolve("bin").toAbsolutePath();

  private final Path root = TestFolders.create("image").toAbsolutePath();
  private final Map<String, String> environment = new HashMap<>();
  private ForkedProcess node;

  ImageContainer() throws IOException {
    var links = List.of(SCRIPTS + "/gofka-links", root.toString());
    assertEquals(0, ForkedProcess.run(links, LIMIT).exitCode());
    String java =
        Java.command("128m", ClassArchive.options()).stream()
            .collect(Collectors.joining("' '", "'", "'"));
    // The tests' JVM may be older than the image's options.
    mount(
            "/opt/gofka/java/bin/java",
            "#!/bin/sh\nwhile [ \"$1\" != -jar ]; do shift; done\n"
                + ("exec " + java + " -XX:TieredStopAtLevel=1 \"$@\""))
        .toFile()
        .setExecutable(true);
    mount("/opt/gofka/java/release", "JAVA_VERSION=\"25\"\n");
    mount("/opt/gofka/bin/gofka", Files.readString(Path.of("gofka"))).toFile().setExecutable(true);
    Files.createSymbolicLink(
        root.resolve("opt/gofka/gofka.jar"), GofkaProcess.jar().toAbsolutePath());
    environment.put("PATH", SCRIPTS + ":" + root + "/usr/bin:" + System.getenv("PATH"));
    environment.put("GOFKA_CONFIG_PATH", ComposeFile.FOLDER.resolve("gofka.yaml").toString());
    environment.put("SERVER_CONTAINER_ROOT", root.toString());
    environment.put("SERVER_DATA_DIR", root + "/data");
    environment.put("SERVER_BIND_ADDRESS", "127.0.0.1");
    environment.put("SERVER_PORT", "" + Ports.free());
    environment.put("HTTP_ADDRESS", "127.0.0.1");
    environment.put("HTTP_PORT", "" + Ports.free());
  }

  Path mount(String path, String text) throws IOException {
    Path file = Path.of(root + path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  /**
   * Starts the entry point, and waits until the node is ready.
   *
   * @param variables lines of the form NAME=value
   */
  void start(String variables, String... command) {
    variables.lines().map(line -> line.split("=", 2)).forEach(it -> environment.put(it[0], it[1]));
    List<String> words = new ArrayList<>(List.of(SCRIPTS + "/gofka"));
    words.addAll(List.of(command));
    node = ForkedProcess.start(words, environment, null);
    Await.until(
        () -> "the node is ready:\n" + node.out() + node.err(),
        () -> node.out().contains("is ready for") || !node.isAlive());
    assertTrue(node.isAlive(), () -> node.out() + node.err());
  }

  /** Runs a line of the shell in the container; $ROOT stands before absolute paths. */
  ForkedProcess.Result exec(String line) {
    List<String> shell = List.of("bash", "-c", "ROOT=$SERVER_CONTAINER_ROOT; " + line);
    try (ForkedProcess process = ForkedProcess.start(shell, environment, null)) {
      return process.await(LIMIT);
    }
  }

  /** The output of a line that must succeed. */
  String output(String line) {
    ForkedProcess.Result result = exec(line);
    assertEquals(0, result.exitCode(), () -> line + "\n" + result.all());
    return result.out().strip();
  }

  @Override
  public void close() {
    if (node != null) {
      node.close();
    }
  }
}
