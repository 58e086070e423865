package io.gofka.system.process;

import static io.gofka.support.Hang.LIMIT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The loaded classes of a node as an archive that later nodes map into their memory: a start takes
 * half the processor time then, and the system tests start a hundred nodes. The first test makes
 * it, beside the jar. Without it, nodes start as usual.
 */
public final class ClassArchive {

  private static final Path OF_COMMANDS = GofkaProcess.jar().resolveSibling("cache/classes.jsa");
  private static final Path ARCHIVE = Path.of(OF_COMMANDS + ".node");

  static {
    Path jar = GofkaProcess.jar();
    try {
      if (Files.exists(jar)) {
        SharedFile.makeOnce(ARCHIVE, Optional.of(jar), ClassArchive::makeIn);
      }
    } catch (IOException | AssertionError failure) {
      System.err.println("No archive of classes, nodes start slowly: " + failure);
    }
  }

  private ClassArchive() {}

  /** Options for a node's JVM. One that can't use the archive starts without it, silently. */
  public static List<String> options() {
    return options(ARCHIVE);
  }

  static List<String> options(Path archive) {
    return Files.exists(archive)
        ? List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:cds=off", "-Xlog:cds+dynamic=off")
        : List.of();
  }

  /** The option with which the demo gives the archive to its nodes. */
  static String demoOption() {
    return "-Dgofka.class.archive=" + OF_COMMANDS;
  }

  private static Path makeIn(Path folder) throws IOException {
    Path config = folder.resolve("node.yaml");
    Files.writeString(
        config,
        "server.data_dir: %s%nhttp.port: -1%nkafka.listeners: PLAINTEXT://%s%n"
            .formatted(folder.resolve("data"), "127.0.0.1:" + Ports.free()));
    Path made = folder.resolve("node.jsa");
    List<String> server =
        Java.command(
            "256m",
            List.of(
                "-XX:ArchiveClassesAtExit=" + made,
                "-jar",
                GofkaProcess.jar().toString(),
                "server",
                "--config",
                config.toString()));
    try (ForkedProcess running = ForkedProcess.start(server)) {
      Await.until(
          () -> "a node is ready: " + running.out() + running.err(),
          () -> (running.out() + running.err()).contains("is ready for Kafka clients"));
      running.terminate();
      running.await(LIMIT);
    }
    return made;
  }
}
