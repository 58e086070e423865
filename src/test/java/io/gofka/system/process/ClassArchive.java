package io.gofka.system.process;

import io.gofka.cli.launch.ArchiveMaker;
import io.gofka.support.Hang;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/**
 * The class-data archives for nodes and for commands that the script {@code gofka} would make, with
 * the dashboard's classes added. They halve the processor time of a start, and the system tests
 * start hundreds of JVMs. The first test makes them, beside the jar. Without them, JVMs start as
 * usual.
 */
public final class ClassArchive {

  private static final Path OF_COMMANDS = GofkaProcess.jar().resolveSibling("cache/classes.jsa");
  private static final Path OF_NODES = Path.of(OF_COMMANDS + ".node");
  private static final Pattern DASHBOARD_CLASS =
      Pattern.compile(
          "(io/(?:gofka/dashboard|gofka/chaos|gofka/tools|vertx/ext/web)/[\\w/$]+)\\.class");

  static {
    Path jar = GofkaProcess.jar();
    try {
      if (Files.exists(jar)) {
        SharedFile.makeOnce(OF_NODES, Optional.of(jar), ClassArchive::makeIn);
      }
    } catch (IOException | AssertionError failure) {
      System.err.println("No archive of classes, nodes start slowly: " + failure);
    }
  }

  private ClassArchive() {}

  /** Options for a node's JVM. A JVM that can't use the archive starts without it, silently. */
  public static List<String> options() {
    return options(OF_NODES);
  }

  /** Options for the JVM of a command other than {@code server}. */
  public static List<String> commandOptions() {
    return options(OF_COMMANDS);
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

  /** Puts the archive for commands in its place, and returns the archive for nodes. */
  private static Path makeIn(Path folder) throws IOException {
    Path made = folder.resolve(OF_COMMANDS.getFileName());
    // The developer's profiles and logins have no place in the training run.
    var maker = new ArrayList<>(List.of("env", "-i"));
    maker.add("JAVA_TOOL_OPTIONS='-XX:ExtraSharedClassListFile=" + listDashboard(folder) + "'");
    maker.addAll(
        Java.onClassPath(
            GofkaProcess.jar().toString(),
            "64m",
            ArchiveMaker.class.getName(),
            List.of(made.toString())));
    ForkedProcess.Result result = ForkedProcess.run(maker, Hang.LONG_LIMIT);
    if (result.exitCode() != 0) {
      throw new IOException(result.all());
    }
    Path ofNodes = folder.resolve(OF_NODES.getFileName());
    // The demo compares the length in this file.
    Files.move(
        Path.of(ofNodes + ".crc"), Path.of(OF_NODES + ".crc"), StandardCopyOption.ATOMIC_MOVE);
    Files.move(made, OF_COMMANDS, StandardCopyOption.ATOMIC_MOVE);
    return ofNodes;
  }

  /** The training run leaves the dashboard out, and many tests use it. */
  private static Path listDashboard(Path folder) throws IOException {
    try (var jar = new ZipFile(GofkaProcess.jar().toFile())) {
      List<String> classes =
          jar.stream()
              .map(entry -> DASHBOARD_CLASS.matcher(entry.getName()))
              .filter(Matcher::matches)
              .map(match -> match.group(1))
              .toList();
      return Files.write(folder.resolve("dashboard"), classes);
    }
  }
}
