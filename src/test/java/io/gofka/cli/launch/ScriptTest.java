package io.gofka.cli.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.ForkedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script {@code gofka}, with a Java that prints its arguments, one in each line. */
@Needs(Need.UNIX)
class ScriptTest {
  @TempDir Path folder;

  @BeforeEach
  void install() throws IOException {
    write("my gofka/bin/gofka", Files.readString(Path.of("gofka")));
    write("my gofka/gofka.jar", "");
    write("my jdk/release", "JAVA_VERSION_DATE=\"1\"\nJAVA_VERSION=\"25.0.1\"\n");
    writeJava("25");
    Files.createSymbolicLink(folder.resolve("gofka"), Path.of("my gofka/bin/gofka"));
  }

  @Test
  void argumentsInputAndExitCodePassThroughALink() {
    var result = run("echo input | ./gofka produce 'a b' '' '*' '$HOME'");
    assertEquals(7, result.exitCode());
    assertTrue(
        result.out().endsWith("/my gofka/gofka.jar\nproduce\na b\n\n*\n$HOME\ninput\n"),
        result.all());
    assertFalse(Files.exists(folder.resolve("asked")));
  }

  @Test
  void onlyANodeTakesKafkasOptions() {
    String variables = "KAFKA_HEAP_OPTS='-Xms1g -Xmx1g' KAFKA_OPTS=-Da=b GOFKA_OPTS=-Dc=d ";
    assertTrue(run(variables + "./gofka").out().contains("\n-Dc=d\n-Xms1g\n-Xmx1g\n-Da=b\n"));
    assertTrue(run(variables + "./gofka topics").out().contains("\n-Dc=d\n-Dgofka"));
  }

  @Test
  void nodesAndCommandsHaveArchivesOfTheirOwn() throws IOException {
    String archive = makeArchives();
    assertTrue(run("./gofka").out().contains("SharedArchiveFile=" + archive + ".node\n"));
    assertTrue(run("./gofka dev").out().contains("SharedArchiveFile=" + archive + ".dev\n"));
    assertTrue(run("./gofka topics").out().contains("SharedArchiveFile=" + archive + "\n"));
  }

  @ParameterizedTest
  @CsvSource({"'', cla", "'', ''", ".crc, ''", ".crc, * x", ".crc, 99999999999999999999999"})
  void archiveWithoutItsRecordedLengthIsKeptFromTheJvm(String suffix, String rest)
      throws IOException {
    write(makeArchives() + suffix, rest);
    var result = run("./gofka topics");
    assertFalse(result.out().contains("SharedArchiveFile"), result.all());
    assertTrue(result.out().contains("-Dgofka.class.archive="), "it is made again");
    assertEquals("", result.err());
  }

  @ParameterizedTest
  @CsvSource({"25, true", "25.0.3, true", "26, false"})
  void optionForUnsafeGoesOnlyToAJavaThatIsKnownToTakeIt(String version, boolean hasOption)
      throws IOException {
    write("my jdk/release", "JAVA_VERSION=\"" + version + "\"\n");
    assertEquals(hasOption, run("./gofka").out().contains("--sun-misc-unsafe-memory-access"));
  }

  @Test
  void nodeHasAPauseTargetUnlessTheUserHasChosenOtherwise() {
    String target = "-XX:MaxGCPauseMillis=20\n";
    assertTrue(run("./gofka").out().contains(target));
    assertTrue(run("KAFKA_OPTS=-XX:+UseG1GC ./gofka server").out().contains(target));
    assertFalse(run("./gofka topics").out().contains(target));
    assertFalse(run("KAFKA_OPTS=-XX:+UseParallelGC ./gofka").out().contains(target));
    assertFalse(run("JAVA_TOOL_OPTIONS=-XX:MaxGCPauseMillis=5 ./gofka").out().contains(target));
  }

  @Test
  void collectorOfTheUserIsTheOnlyOne() {
    assertTrue(run("./gofka topics").out().contains("SerialGC"));
    for (String variable : List.of("GOFKA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")) {
      assertFalse(run(variable + "=-XX:+UseZGC ./gofka topics").out().contains("SerialGC"));
    }
  }

  @Test
  void javaWithoutAFileOfItsVersionIsAskedOnce() throws IOException {
    Files.delete(folder.resolve("my jdk/release"));
    assertEquals(7, run("./gofka topics; ./gofka topics").exitCode());
    assertEquals("asked\n", Files.readString(folder.resolve("asked")));
  }

  @Test
  void javaOfAVersionManagerGetsNoOptionForUnsafe() throws IOException {
    useVersionManager("25");
    var result = run("./gofka; ./gofka");
    assertEquals(7, result.exitCode());
    assertFalse(result.out().contains("--sun-misc-unsafe-memory-access"), result.all());
  }

  @ParameterizedTest
  @ValueSource(strings = {"17", "17.0.15", "21", "24.0.2"})
  void javaBefore25IsRefused(String version) throws IOException {
    String message =
        "Gofka needs Java 25 or later, but %s is %s. Set JAVA_HOME to a newer one."
            .formatted(folder.resolve("my jdk/bin/java"), version);
    write("my jdk/release", "JAVA_VERSION=\"" + version + "\"\n");
    assertFails("./gofka", message);

    useVersionManager(version);
    assertFails("./gofka", message);
  }

  @Test
  void keptVersionThatIsTooOldIsAskedForAgainAndReplaced() throws IOException {
    useVersionManager("25");
    run("./gofka topics");
    try (Stream<Path> kept = Files.list(folder.resolve(".cache/gofka"))) {
      Files.writeString(kept.findAny().orElseThrow(), "JAVA_VERSION=\"17\"\n");
    }
    Files.delete(folder.resolve("asked"));

    assertEquals(7, run("./gofka topics").exitCode());
    assertEquals(7, run("./gofka topics").exitCode());
    assertEquals("asked\n", Files.readString(folder.resolve("asked")));
  }

  @Test
  void whatIsMissingIsNamedWithItsRemedy() throws IOException {
    assertFails("JAVA_HOME=none ./gofka", "JAVA_HOME is none, which has no bin/java");
    write("my jdk/release", "JAVA_VERSION=\"1.8.0_402\"\n");
    assertFails("./gofka", "is 1.8.0_402. Set JAVA_HOME to a newer one.");
    write("my gofka/bin/pom.xml", "");
    write("my jdk/release", "JAVA_VERSION=\"25\"\n");
    assertFails("./gofka", "has no javac. Set JAVA_HOME to a JDK.");
  }

  @Test
  void installationWithARuntimeUsesNoOtherJava() throws IOException {
    write("my jdk/release", "JAVA_VERSION=\"1.8.0_402\"\n");
    write("my gofka/runtime/release", "JAVA_VERSION=\"25\"\n");
    assertFails("./gofka", "my gofka/runtime/bin/java is missing or not executable");

    write("my gofka/runtime/bin/java", "#!/bin/sh\nexit 8\n");
    assertEquals(8, run("./gofka topics").exitCode());
    assertEquals(8, run("JAVA_HOME=none ./gofka topics").exitCode());
  }

  /** A version manager's script has no file that names its version. */
  private void useVersionManager(String version) throws IOException {
    Files.delete(folder.resolve("my jdk/release"));
    writeJava(version);
  }

  private void writeJava(String version) throws IOException {
    write(
        "my jdk/bin/java",
        """
        #!/bin/sh
        [ "$1" = -version ] && echo asked >> asked && echo 'openjdk version "%s" 2025' >&2 && exit
        printf '%%s\\n' "$@"; cat; exit 7
        """
            .formatted(version));
  }

  private String makeArchives() throws IOException {
    String named = "-Dgofka.class.archive=";
    String option =
        run("./gofka").out().lines().filter(line -> line.startsWith(named)).findAny().orElseThrow();
    String archive = option.substring(named.length());
    for (String file : List.of(archive, archive + ".node", archive + ".dev")) {
      write(file, "classes");
      Files.write(Path.of(file + ".crc"), ClassDataArchive.checksum(Path.of(file)));
    }
    return archive;
  }

  private void assertFails(String line, String message) {
    var result = run(line);
    assertEquals(1, result.exitCode());
    assertTrue(result.err().contains(message), result.all());
  }

  private void write(String path, String text) throws IOException {
    Path file = folder.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text).toFile().setExecutable(true);
  }

  private ForkedProcess.Result run(String line) {
    String start = "cd \"$0\"; export HOME=\"$0\" JAVA_HOME=\"$0/my jdk\" PATH=/usr/bin:/bin; ";
    return ForkedProcess.run(
        List.of("env", "-i", "/bin/sh", "-c", start + line, folder.toString()),
        Duration.ofSeconds(60));
  }
}
