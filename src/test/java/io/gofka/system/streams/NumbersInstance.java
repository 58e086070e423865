package io.gofka.system.streams;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.TestFolders;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@link NumbersApplication} on the jar and RocksDB: one process after the other on one folder. */
final class NumbersInstance implements AutoCloseable {
  private static final Pattern RESTORE = Pattern.compile("Restoring (\\S+) from offset (\\d+)");
  private static final String LOGGING =
      """
      <configuration>
        <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
          <encoder><pattern>%d %level %logger{0} %msg%n</pattern></encoder>
        </appender>
        <logger name="io.gofka.streams.instance.Restore" level="DEBUG"/>
        <root level="INFO"><appender-ref ref="console"/></root>
      </configuration>
      """;

  private final String id;
  private final Path state;
  private final Path temporary;
  private final List<String> command;

  /** How far the folder is known to have each changelog partition on its disk. */
  private final Map<String, Long> kept = new HashMap<>();

  private ForkedProcess process;
  private int restoresFromFolder;

  /**
   * @param login user and password, or nothing
   */
  NumbersInstance(String bootstrap, String id, int standbys, List<String> login)
      throws IOException {
    Path folder = TestFolders.create(id);
    this.id = id;
    this.state = folder.resolve("state");
    this.temporary = folder.resolve("tmp");
    Path logging = Files.writeString(folder.resolve("logback.xml"), LOGGING);
    command =
        Java.command(
            "256m",
            List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.io.tmpdir=" + temporary,
                "-Dlogback.configurationFile=" + logging,
                "-cp",
                classPath()));
    command.addAll(
        List.of(
            NumbersApplication.class.getName(), bootstrap, id, state.toString(), "" + standbys));
    command.addAll(login);
  }

  private static String classPath() {
    return Stream.concat(
            Stream.of(GofkaProcess.jar().toString()),
            Stream.of(Java.testClassPath().split(File.pathSeparator))
                .filter(entry -> entry.endsWith("test-classes") || entry.contains("rocksdbjni")))
        .collect(Collectors.joining(File.pathSeparator));
  }

  void start() throws IOException {
    Files.createDirectories(temporary);
    process = ForkedProcess.start(command);
  }

  boolean isReady() {
    return process.out().contains(NumbersApplication.READY);
  }

  boolean hasBegunToRestore() {
    return RESTORE.matcher(process.out()).find();
  }

  /** An instance never stops by itself in these tests. */
  void requireAlive() {
    assertTrue(
        process == null || process.isAlive(),
        () -> id + " has stopped:\n" + process.out() + process.err());
  }

  void pause() {
    process.signal("STOP");
  }

  void resume() {
    process.signal("CONT");
  }

  void kill() {
    requireAlive();
    process.kill();
    onEnded();
  }

  /** SIGTERM, upon which the program closes its client, and so the instance. */
  void stop() {
    requireAlive();
    process.terminate();
    process.await(LIMIT);
    onEnded();
  }

  void deleteFolder() {
    TestFolders.delete(state);
    kept.clear();
  }

  /** How often a process has gone on with a changelog partition where its folder had it. */
  int restoresFromFolder() {
    return restoresFromFolder;
  }

  /** The first restore of a partition in each process begins at what the folder has on its disk. */
  private void onEnded() {
    String log = process.out() + process.err();
    String where = id + ", see " + process.outFile();
    process = null;
    TestFolders.delete(temporary); // A killed process leaves RocksDB's native library there.
    Map<String, Long> first = new HashMap<>();
    for (var restore = RESTORE.matcher(log); restore.find(); ) {
      long offset = Long.parseLong(restore.group(2));
      first.putIfAbsent(restore.group(1), offset);
      assertTrue(
          offset >= kept.getOrDefault(restore.group(1), 0L),
          restore.group() + ", after " + kept + " in " + where);
    }
    kept.putAll(first);
    restoresFromFolder += (int) first.values().stream().filter(offset -> offset > 0).count();
    List<String> bad = new ArrayList<>(log.lines().toList());
    bad.removeIf(
        line ->
            !line.matches(
                ".* ERROR .*|Exception in thread.*|.*The local state of .* is deleted.*"));
    assertEquals(List.of(), bad, where);
  }

  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
    TestFolders.delete(temporary);
    TestFolders.delete(state);
  }
}
