package io.gofka.system.node;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.docs.ShellExamples;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The archive with a Java runtime, the wheel and the package for npm, as users install them. */
@Needs({Need.LINUX, Need.PACKAGE_EXAMPLES, Need.JQ})
@InLongRuns
class PackagesIT {
  private static final String OF_ARCHIVE = "archive/bin/gofka";
  private static final String OF_WHEEL = "venv/bin/gofka";
  private static final String OF_NPM = "node_modules/.bin/gofka";
  private static final String PYTEST = "cd project; ../venv/bin/python -m pytest --strict-markers ";
  private static final String CURL = "curl --silent --fail --noproxy '*' ";

  private static InstalledPackages packages;

  @BeforeAll
  static void install() throws IOException {
    packages = new InstalledPackages();
  }

  @AfterAll
  static void remove() {
    if (packages != null) {
      packages.close();
    }
  }

  @Test
  void pythonExamplePasses() {
    String report = packages.out(PYTEST + "test_billing.py");
    assertTrue(report.contains(" 2 passed"), report);
  }

  @Test
  void nodeExamplePasses() {
    String report = packages.out("cd project; NO_COLOR=1 npm test");
    assertTrue(report.contains(" pass 1") && report.contains("Tests  1 passed"), report);
  }

  @Test
  void pythonApiPassesOnOptionsAndErrors() {
    String report = packages.out(PYTEST + "test_api.py");
    assertTrue(report.contains(" 4 passed"), report);
  }

  @Test
  void nodeApiPassesOnOptionsAndErrors() {
    String report = packages.out("cd project; node api.mjs");
    assertTrue(report.contains(" pass 4"), report);
  }

  @ParameterizedTest
  @ValueSource(strings = {OF_ARCHIVE, OF_WHEEL, OF_NPM})
  void commandHasTheExitCodesAndSignalsOfGofka(String gofka) {
    ForkedProcess.Result mistake = packages.run(gofka + " topics --no-such-option");
    assertEquals(2, mistake.exitCode());
    assertTrue(mistake.err().replace("'", "").contains(gofka + " topics"), mistake::err);
    try (ForkedProcess cluster = packages.start("exec " + gofka + " dev --json")) {
      awaitLine(cluster);
      String dashboard = "\"$(jq --raw-output .dashboard '" + cluster.outFile() + "')\"";
      assertTrue(packages.out(CURL + dashboard).contains("Gofka"));
      List<ProcessHandle> children = cluster.handle().descendants().toList();
      cluster.terminate();
      assertEquals(143, cluster.await(LIMIT).exitCode());
      children.forEach(child -> assertFalse(child.isAlive(), child::toString));
    }
  }

  @Test
  void twoRunnersHaveTheirOwnClustersAndLeaveNothingWhenKilled() throws IOException {
    Path cache = packages.folder().resolve("cache of killed runners");
    String first = asInAFirstRun(cache);
    try (ForkedProcess python = packages.start(first + "exec venv/bin/python project/runner.py");
        ForkedProcess node = packages.start(first + "exec node project/runner.mjs")) {
      assertNotEquals(awaitLine(python), awaitLine(node));
      Await.until(
          "each runner has a cluster, the maker of its class-data archive, and a training run",
          () -> Stream.of(python, node).allMatch(it -> it.handle().descendants().count() >= 3));
      python.kill();
      node.kill();
      Await.until("no Java of the packages runs", () -> packages.javas().isEmpty());
    } finally {
      packages.javas().forEach(ProcessHandle::destroyForcibly);
    }
    for (Path folder : List.of(packages.temporary(), cache.resolve("gofka"))) {
      try (Stream<Path> left = Files.list(folder)) {
        assertEquals(List.of(), left.toList());
      }
    }
  }

  @Test
  void runnerThatClosesItsClusterGetsAClassDataArchiveForItsNextRun() throws IOException {
    Path cache = packages.folder().resolve("cache of a runner");
    String run = "node -e 'require(\"gofka\").start().then(cluster => cluster.close())'";
    packages.out(asInAFirstRun(cache) + run);
    Await.until("the maker ends", LONG_LIMIT, () -> packages.javas().isEmpty());
    String logged = "GOFKA_OPTS=\"$GOFKA_OPTS -Xlog:class+load\" ";
    String loaded = packages.run(asInAFirstRun(cache) + logged + run).err();
    // The runtime has no archive of its own.
    assertTrue(loaded.contains("java.lang.Object source: shared objects file"));
  }

  /** The other tests switch class-data archives off, which saves a minute of processor time. */
  private static String asInAFirstRun(Path cache) {
    return "export XDG_CACHE_HOME='%s' GOFKA_OPTS='-Xmx256m -Djava.io.tmpdir=%s'; "
        .formatted(cache, packages.temporary());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"$PYTHON\" -m pip -q install --no-index --no-cache-dir --target other files/*-any.whl;"
            + " PYTHONPATH=other \"$PYTHON\" -m gofka",
        "echo \"Object.defineProperty(process, 'arch', { value: 's390x' })\" > s390x.cjs;"
            + " node --require ./s390x.cjs "
            + OF_NPM
      })
  void unsupportedPlatformGetsOneSentenceThatNamesTheJar(String script) {
    ForkedProcess.Result result = packages.run(script);
    assertEquals(1, result.exitCode(), result::all);
    assertTrue(
        result.err().matches("gofka: This \\w+ has no Java for .*'java -jar gofka.jar'[^.]*\\.\n"),
        result::all);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "archive",
        "venv/lib/python3.??/site-packages/gofka/installation",
        "node_modules/@gofka/linux-*"
      })
  void billOfMaterialsAndLicencesCoverTheRuntime(String installation) {
    packages.out(
        """
        cd %s
        version=$(runtime/bin/java -Xmx64m -XshowSettings:properties -version 2>&1 | sed -n 's/.*java.runtime.version = //p')
        jq --exit-status --arg version "$version" '
          any(.components[]; .name == "vertx-core") and
          any(.components[]; .name == "openjdk" and .version == $version)' cyclonedx.json
        grep -F "OpenJDK $version" NOTICE
        test -s LICENSE -a -s runtime/legal/java.base/ASSEMBLY_EXCEPTION
        """
            .formatted(installation));
  }

  @Test
  void jarHasItsOwnPlatformsNativeLibrariesAndNoOthers() {
    String libraries = packages.out("unzip -Z1 archive/gofka.jar '*.so' '*.dll' '*.dylib' || true");
    for (String library : List.of("lz4", "snappy", "zstd", "epoll", "tcnative")) {
      assertTrue(libraries.contains(library), libraries);
    }
    assertFalse(Pattern.compile("dll|dylib|s390x|freebsd").matcher(libraries).find(), libraries);
  }

  @ParameterizedTest
  @ValueSource(strings = {OF_ARCHIVE, OF_WHEEL, OF_NPM})
  @Needs(Need.MOUNTS)
  void shellExampleOfTheReadmeWorksFromAReadOnlyInstallation(String gofka) throws IOException {
    String example =
        ShellExamples.of(Path.of("README.md")).stream()
            .map(ShellExamples::commands)
            .filter(commands -> commands.contains("gofka consume"))
            .findFirst()
            .orElseThrow();
    Files.writeString(packages.folder().resolve("example.sh"), example.replace("./gofka", gofka));
    String readOnly =
        "exec unshare --mount sh -ec 'mount --bind -o ro . .; cd \"$PWD\"; ! test -w . && exec \"$@\"' sh ";
    int port = Ports.free();
    try (ForkedProcess cluster = packages.start(readOnly + gofka + " dev --json --port " + port)) {
      awaitLine(cluster);
      String bootstrap = "export GOFKA_BOOTSTRAP=127.0.0.1:" + port + "; ";
      assertTrue(packages.out(bootstrap + readOnly + "sh -e example.sh").endsWith("\nhello\n"));
      cluster.terminate();
      cluster.await(LIMIT);
    }
  }

  @Test
  @Needs(Need.GO)
  void goExampleOfTheGuidePasses() throws IOException {
    String guide = Files.readString(Path.of("docs/test-clusters.md"));
    String example = guide.replaceAll("(?s).*```go\n(.*?)```.*", "$1");
    Path module = Files.createDirectory(packages.folder().resolve("go"));
    Files.writeString(module.resolve("go.mod"), "module billing\ngo 1.21\n");
    Files.writeString(
        module.resolve("billing_test.go"),
        """
        package billing
        import ("encoding/json"; "net"; "os"; "os/exec"; "testing")
        func TestConnect(t *testing.T) {
          if _, err := net.Dial("tcp", startGofka(t, "--topic", "orders")); err != nil { t.Fatal(err) }
        }
        """
            + example);
    // The configuration folder would get Go's telemetry.
    String go =
        "export XDG_CONFIG_HOME=$PWD/cache GOPROXY=off PATH=$PWD/archive/bin:$PATH; cd go; ";
    String report =
        packages.out(go + "'%1$s' telemetry off; '%1$s' test -v".formatted(Need.GO_PROGRAM));
    assertTrue(report.contains("--- PASS: TestConnect"), report);
  }

  /** Without {@code --quick}, the script fails for a wheel above that limit. */
  @Test
  void wheelOfAReleaseIsBelowTheLimitOfPypi() {
    String sizes = packages.pack("--output release");
    assertTrue(sizes.contains("manylinux"), sizes);
  }

  private static String awaitLine(ForkedProcess process) {
    Await.until(process::err, () -> process.out().endsWith("\n") || !process.isAlive());
    assertTrue(process.isAlive(), process::err);
    return process.out();
  }
}
