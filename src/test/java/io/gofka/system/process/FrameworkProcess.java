package io.gofka.system.process;

import static io.gofka.support.Hang.LIMIT;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A Kafka Streams application, a Connect worker or MirrorMaker in a JVM of its own. Its only
 * argument is a file of settings. It can be started again; all starts write to one log.
 */
public final class FrameworkProcess implements AutoCloseable {
  private static final int SHOWN_CHARACTERS = 6_000;
  private static final Pattern ERROR = Pattern.compile("^\\S+ ERROR ");

  private static final String LOGGING =
      """
      <configuration>
        <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
          <encoder><pattern>%d{HH:mm:ss.SSS} %level %logger{0} %msg%n</pattern></encoder>
        </appender>
        <logger name="org.apache.kafka.common.config" level="WARN"/>
        <root level="INFO"><appender-ref ref="console"/></root>
      </configuration>
      """;

  /** The newest release whose file connectors and MirrorMaker Maven serves. */
  private static final String CONNECTORS_VERSION = "4.3.1";

  private final Supplier<String> classPath;
  private final String mainClass;
  private final Path folder;
  private final Path logFile;
  private ForkedProcess process;

  public FrameworkProcess(String name, String mainClass) {
    this(name, mainClass, Java::testClassPath);
  }

  public FrameworkProcess(String name, String mainClass, Supplier<String> classPath) {
    this.classPath = classPath;
    this.mainClass = mainClass;
    this.folder = TestFolders.create(name);
    this.logFile = folder.resolve("framework.log");
  }

  /** A process with Kafka's own connectors, which only run with the jars of their release. */
  public static FrameworkProcess withKafkasConnectors(String name, String mainClass) {
    return new FrameworkProcess(name, mainClass, FrameworkProcess::kafkasConnectors);
  }

  /** Their class path. The first call needs the network. */
  public static String kafkasConnectors() {
    return MavenJars.classPath(
        "ch.qos.logback:logback-classic:1.2.13",
        "org.apache.kafka:connect-mirror:" + CONNECTORS_VERSION,
        "org.apache.kafka:connect-file:" + CONNECTORS_VERSION);
  }

  /** Starts the process and does not wait. */
  public void launch(Map<String, String> settings) throws IOException {
    launch(settings, "384m", List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
  }

  /** The same with another heap and other options of the JVM. */
  public void launch(Map<String, String> settings, String heap, List<String> jvmOptions)
      throws IOException {
    var properties = new Properties();
    properties.putAll(settings);
    Path file = folder.resolve("settings.properties");
    try (var out = Files.newOutputStream(file)) {
      properties.store(out, null);
    }
    Path logging = Files.writeString(folder.resolve("logback.xml"), LOGGING);
    var options = new ArrayList<>(jvmOptions);
    options.add("-Dlogback.configurationFile=" + logging);
    options.addAll(List.of("-cp", classPath.get(), mainClass, file.toString()));
    process = ForkedProcess.logging(Java.command(heap, options), Map.of(), logFile);
  }

  /** Waits for something that the process does. Fails at once if the process ends. */
  public void await(String what, Callable<Boolean> condition) {
    Await.until(
        () -> what + tailOfLog(),
        () -> {
          if (!process.isAlive()) {
            throw new AssertionError("the process ended before " + what + tailOfLog());
          }
          return condition.call();
        });
  }

  public long pid() {
    return process.pid();
  }

  /** {@code kill -9}. */
  public void kill() {
    process.kill();
  }

  /** SIGTERM, and waits for the end. */
  public void stop() {
    process.terminate();
    process.await(LIMIT);
  }

  /**
   * The lines of its log with level ERROR. Left out are those of a task that the framework is
   * restarting, and that uses its closed admin client once more: no broker has a part in that.
   */
  public List<String> errors() {
    List<String> lines = log().lines().toList();
    return IntStream.range(0, lines.size())
        .filter(at -> ERROR.matcher(lines.get(at)).find())
        .filter(
            at -> at + 1 == lines.size() || !lines.get(at + 1).endsWith("AdminClient is closing."))
        .mapToObj(lines::get)
        .toList();
  }

  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
  }

  private String tailOfLog() {
    String log = log();
    return "; the end of "
        + logFile
        + ":\n"
        + log.substring(Math.max(0, log.length() - SHOWN_CHARACTERS));
  }

  private String log() {
    try {
      return new String(Files.readAllBytes(logFile), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
