package io.gofka.system.process;

import static io.gofka.support.Hang.LIMIT;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Kafka's own command line tools, unmodified, each in a JVM of its own. They share an archive of
 * their classes, as Gofka's nodes do: a tool takes half the processor time then.
 */
public final class KafkaTool {
  private static final String HEAP = "256m";

  /** Without folders: a JVM makes no archive of classes that don't come from jars. */
  private static final String JARS =
      Stream.of(Java.testClassPath().split(File.pathSeparator))
          .filter(entry -> entry.endsWith(".jar"))
          .collect(Collectors.joining(File.pathSeparator));

  private static final Path ARCHIVE = GofkaProcess.jar().resolveSibling("cache/tools.jsa");

  private KafkaTool() {}

  /**
   * The command line of a tool.
   *
   * @param bootstrap a broker that runs: the first caller tries a tool on it, to see what is loaded
   */
  public static List<String> command(String bootstrap, String mainClass, List<String> args) {
    try {
      SharedFile.makeOnce(ARCHIVE, Optional.empty(), folder -> makeIn(folder, bootstrap));
    } catch (IOException | AssertionError failure) {
      System.err.println("No archive of classes, Kafka's tools start slowly: " + failure);
    }
    return command(ClassArchive.options(ARCHIVE), mainClass, args);
  }

  private static List<String> command(List<String> options, String mainClass, List<String> args) {
    var all = new ArrayList<>(options);
    all.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    String logging = System.getProperty("logback.configurationFile", "");
    if (!logging.isEmpty()) { // It lies in one of the folders.
      all.add("-Dlogback.configurationFile=" + logging);
    }
    all.addAll(List.of("-cp", JARS, mainClass));
    all.addAll(args);
    return Java.command(HEAP, all);
  }

  private static Path makeIn(Path folder, String bootstrap) {
    Path made = folder.resolve("tools.jsa");
    List<String> options = List.of("-XX:ArchiveClassesAtExit=" + made);
    List<String> args = List.of("--bootstrap-server", bootstrap, "--describe");
    ForkedProcess.run(command(options, "org.apache.kafka.tools.TopicCommand", args), LIMIT);
    return made;
  }
}
