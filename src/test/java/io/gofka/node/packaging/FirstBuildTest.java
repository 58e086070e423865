package io.gofka.node.packaging;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The script {@code gofka} in a checkout without a jar. The stand-in for Maven writes a part of the
 * jar, and finishes when the file {@code outcome} has its exit code. The stand-in for {@code java
 * -jar} prints the jar and its input.
 */
@Needs(Need.UNIX)
@InLongRuns
class FirstBuildTest {
  private static final String SOURCE = "src/main/java/io/gofka/node/packaging/FirstBuild.java";

  @TempDir Path folder;
  private Path checkout;
  private final List<ForkedProcess> started = new ArrayList<>();

  @BeforeEach
  void makeCheckout() throws IOException {
    checkout = folder.resolve("my checkout");
    for (String file : List.of("gofka", SOURCE)) {
      write(file, Files.readString(Path.of(file)));
    }
    write("pom.xml", "");
    write("input", "typed\n");
    write(
        "mvnw",
        """
        echo "maven $*"; cat
        printf half > target/gofka.jar
        echo begin >> builds
        until [ -s outcome ]; do sleep 0.05; done
        echo end >> builds
        [ "$(cat outcome)" = 0 ] && echo whole > target/gofka.jar
        """);
    write("jdk/release", "JAVA_VERSION=\"25\"\n");
    write("jdk/bin/javac", "");
    write(
        "jdk/bin/java",
        """
        #!/bin/sh
        case $* in *FirstBuild.java*) exec '%s/bin/java' "$@" ;; esac
        cat '%s/target/gofka.jar' -
        """
            .formatted(System.getProperty("java.home"), checkout));
  }

  @AfterEach
  void endAll() throws IOException {
    write("outcome", "1");
    started.forEach(ForkedProcess::killWithChildren);
  }

  @Test
  void failedBuildIsRepeatedAndLeavesInputAndOutputToTheCommand() throws IOException {
    write("outcome", "1");
    ForkedProcess.Result failed = start().await(LIMIT);
    assertEquals(1, failed.exitCode());
    assertEquals("", failed.out());
    assertTrue(failed.err().contains("The build has failed"), failed.err());

    write("outcome", "0");
    assertTrue(assertRuns(start()).contains("maven -B -ntp -Dmaven.test.skip package\n"));
    assertEquals("", assertRuns(start()));
  }

  @Test
  void secondCallWaitsForTheBuildOfTheFirst() throws IOException {
    ForkedProcess first = startBuild();
    ForkedProcess second = start();
    Await.until(second::err, () -> second.err().contains("Waiting for the build"));
    write("outcome", "0");
    assertRuns(first);
    assertRuns(second);
    assertEquals("begin\nend\n", builds());
  }

  @Test
  void killedBuildLeavesNoLockAndItsPartOfTheJarIsNotRun() throws IOException {
    startBuild().killWithChildren();
    ForkedProcess second = start();
    Await.until(second::err, () -> builds().equals("begin\nbegin\n"));
    write("outcome", "0");
    assertRuns(second);
  }

  @Test
  void mavenThatOutlivesItsCallIsAwaited() throws IOException {
    startBuild().handle().children().forEach(ProcessHandle::destroyForcibly);
    ForkedProcess second = start();
    Await.until(second::err, () -> second.err().contains("Waiting for an earlier build"));
    write("outcome", "0");
    assertRuns(second);
    assertEquals("begin\nend\nbegin\nend\n", builds());
  }

  private ForkedProcess startBuild() {
    ForkedProcess call = start();
    Path unfinished = checkout.resolve("target/gofka.unfinished");
    Await.until(call::err, () -> builds().equals("begin\n") && Files.size(unfinished) > 0);
    return call;
  }

  private String builds() throws IOException {
    Path builds = checkout.resolve("builds");
    return Files.exists(builds) ? Files.readString(builds) : "";
  }

  /** Returns the standard error. */
  private static String assertRuns(ForkedProcess call) {
    ForkedProcess.Result result = call.await(LIMIT);
    assertEquals("whole\ntyped\n", result.out(), result::err);
    assertEquals(0, result.exitCode());
    return result.err();
  }

  private ForkedProcess start() {
    ForkedProcess call =
        ForkedProcess.start(
            List.of("sh", checkout.resolve("gofka").toString(), "produce"),
            Map.of("JAVA_HOME", checkout.resolve("jdk").toString()),
            checkout.resolve("input"));
    started.add(call);
    return call;
  }

  private void write(String path, String text) throws IOException {
    Path file = checkout.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text).toFile().setExecutable(true);
  }
}
