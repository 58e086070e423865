package io.gofka.system.node;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.docs.ShellExamples;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The archive of the build, unpacked elsewhere, with a node that was started as the README says.
 */
class ArchiveIT {

  private static final Path FOLDER = TestFolders.create("archive with spaces");
  private static final Map<String, String> ENVIRONMENT = new HashMap<>();
  private static ForkedProcess node;

  @BeforeAll
  static void unpackAndStartNode() throws IOException {
    String bootstrap = "127.0.0.1:" + Ports.free();
    ENVIRONMENT.put("JAVA_HOME", System.getProperty("java.home"));
    ENVIRONMENT.put("XDG_CACHE_HOME", FOLDER.resolve("cache").toString());
    ENVIRONMENT.put("GOFKA_OPTS", "-Xmx200m -XX:TieredStopAtLevel=1 -Xshare:auto");
    ENVIRONMENT.put("GOFKA_BOOTSTRAP", bootstrap);
    ENVIRONMENT.put("KAFKA_LISTENERS", "PLAINTEXT://" + bootstrap);
    ENVIRONMENT.put("HTTP_PORT", "" + Ports.free());
    String name =
        Files.readString(Path.of("README.md")).replaceAll("(?s).*target/(\\S+\\.tar\\.gz).*", "$1");
    out("tar -xzf '" + GofkaProcess.jar().resolveSibling(name) + "' --strip-components 1");
    node = start("exec " + readme("./gofka").strip());
    Await.until(
        () -> "the node is ready: " + node.out() + node.err(),
        () -> node.out().contains("is ready for"));
  }

  @AfterAll
  static void signalReachesTheNode() {
    try (ForkedProcess running = node) {
      running.terminate();
      assertEquals(143, running.await(LIMIT).exitCode());
    }
  }

  @Test
  void quickStartOfTheReadmeWorks() throws IOException {
    assertTrue(out(readme("gofka consume")).endsWith("\nhello\n"));
    out(
        "test -f conf/node1.yaml -a -f conf/gofka.service -a -f SECURITY.md -a -f LICENSE; grep -q '\r$' bin/gofka.cmd");
  }

  @Test
  void lambdasOfANodeHaveClassFiles() throws IOException {
    try (JarFile jar = new JarFile(FOLDER.resolve("gofka.jar").toFile())) {
      assertNotNull(jar.getEntry("io/gofka/node/GofkaNode$$0.class"));
    }
  }

  @InLongRuns
  @Test
  @Needs(Need.ZSH)
  void zshCompletesCommandsAndNames() throws IOException {
    Files.writeString(
        FOLDER.resolve("tab.zsh"),
        """
        compdef() { :; }
        compadd() { shift; print -l -- "$@"; }
        eval "$(bin/gofka completion zsh)"
        gofka topics create in-zsh >/dev/null
        unset GOFKA_BOOTSTRAP
        words=(gofka consume -b $1 '') CURRENT=5 PREFIX=''; _gofka | grep zsh
        words=(gofka topics create --) CURRENT=4 PREFIX=--; _gofka | grep replicas
        """);
    assertEquals("in-zsh\n--replicas\n", out("zsh -f tab.zsh $GOFKA_BOOTSTRAP"));
  }

  @InLongRuns
  @Test
  @Needs(Need.FISH)
  void fishCompletesCommandsAndNames() throws IOException {
    Files.writeString(
        FOLDER.resolve("tab.fish"),
        """
        bin/gofka completion fish | source
        gofka topics create in-fish >/dev/null
        set -e GOFKA_BOOTSTRAP
        complete -C "gofka consume -b $argv[1] in-f"
        complete -C 'gofka topics create --replica'
        """);
    assertEquals("in-fish\n--replicas\n", out("fish --no-config tab.fish $GOFKA_BOOTSTRAP"));
  }

  @InLongRuns
  @Test
  void nodesAndCommandsTakeTheirClassesFromArchivesThatANodeMakesInTheBackground() {
    Path plain = TestFolders.create("archive");
    out("cp -R bin gofka.jar " + plain);
    String gofka = " " + plain + "/bin/gofka ";
    String own = "SERVER_DATA_DIR=other HTTP_PORT=-1 KAFKA_LISTENERS=PLAINTEXT://127.0.0.1:0";
    try (ForkedProcess other = start("GOFKA_OPTS=-Xmx200m " + own + " exec" + gofka)) {
      Await.until(
          () -> "there is an archive, and nothing else of its making: " + other.err(),
          LONG_LIMIT,
          ArchiveIT::hasClassArchive);
    }
    // Overwrites a part of the archive, and then cuts the next archive short.
    for (String damage : List.of("seek=1 count=20 conv=notrunc", "seek=10 count=0")) {
      out("for f in cache/gofka/*.jsa; do dd if=/dev/zero of=$f bs=1048576 " + damage + "; done");
      out("GOFKA_OPTS=-Xmx200m" + gofka + "topics");
      Await.until(
          () -> "the damaged archive is made again", LONG_LIMIT, ArchiveIT::hasClassArchive);
    }
    String loaded = out("GOFKA_OPTS='-Xmx200m -Xlog:class+load'" + gofka + "topics");
    assertTrue(loaded.contains("TopicsCommand source: shared objects file"));
    String logged = "GOFKA_OPTS='-Xmx200m -Xlog:class+load' ";
    try (ForkedProcess again = start(logged + own + " exec" + gofka)) {
      Await.until(again::err, () -> again.out().contains("is ready for"));
      assertTrue(again.out().contains("LogShard source: shared objects file"));
    }

    // A command that fails leaves the archive as it is, which doesn't fit the changed jar.
    out("touch " + plain + "/gofka.jar");
    assertEquals("", out("GOFKA_OPTS=-Xmx200m" + gofka + "produce || true"));
  }

  private static boolean hasClassArchive() {
    return out("ls cache/gofka || true")
        .matches(
            "(\\d+\\.jsa)\n\\1\\.crc\n\\1\\.dev\n\\1\\.dev\\.crc\n\\1\\.node\n\\1\\.node\\.crc\n\\1\\.txt\n");
  }

  /** The block with this text, for the archive. */
  private static String readme(String text) throws IOException {
    return ShellExamples.of(Path.of("README.md")).stream()
        .map(ShellExamples::commands)
        .filter(commands -> commands.contains(text))
        .findFirst()
        .orElseThrow()
        .replace("./gofka", "bin/gofka");
  }

  private static ForkedProcess start(String script) {
    List<String> command = List.of("sh", "-ec", "cd \"$0\"\n" + script, FOLDER.toString());
    return ForkedProcess.start(command, ENVIRONMENT, null);
  }

  private static String out(String script) {
    try (ForkedProcess shell = start(script)) {
      ForkedProcess.Result result = shell.await(LIMIT);
      assertEquals(0, result.exitCode(), () -> script + "\n" + result.all());
      return result.out();
    }
  }
}
