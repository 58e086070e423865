package io.gofka.system.dependency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.ForkedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code mvn deploy} in a copy of the checkout: first without a key, and then with a key. */
@InLongRuns
@Needs({Need.LINUX, Need.GPG})
class DeployIT {
  private static final String URL = "https://git.example/gofka";
  private static final String KEY = "throw-away";
  private static final List<String> ARTIFACTS = List.of("gofka", "gofka-client", "gofka-testing");
  private static final List<String> ENDINGS =
      List.of(".pom", ".jar", "-sources.jar", "-javadoc.jar");

  /** With the compiled classes, to save time. */
  private static final String COPIED =
      ".mvn *.md LICENSE conf docs gofka gofka.cmd pom.xml src/main webroot"
          + " target/classes target/fingerprints target/generated-sources";

  @TempDir static Path folder;
  @TempDir static Path keys;
  private static Path unsigned;
  private static Path signed;
  private static String secondBuild;

  @BeforeAll
  static void deployTwice() throws IOException {
    Path checkout = Files.createDirectory(folder.resolve("checkout"));
    unsigned = checkout.resolve("target/repository");
    signed = folder.resolve("signed");
    run("sh", "-c", "cp -a --parents " + COPIED + " \"$0\"", checkout.toString());
    run("gpg", "--batch", "--passphrase", "", "--quick-generate-key", KEY, "ed25519");
    var local = new MavenRepository(folder.resolve("local"));
    deploy(checkout, local);
    secondBuild =
        deploy(
            checkout,
            local,
            "-Dgpg.keyname=" + KEY,
            "-DaltDeploymentRepository=signed::" + signed.toUri());
    local.keepDownloads();
  }

  @AfterAll
  static void stopAgent() {
    run("gpgconf", "--kill", "gpg-agent");
  }

  @Test
  void filesHaveChecksumsAndAreSignedIfAKeyIsGiven() {
    for (String file : files()) {
      assertTrue(Files.exists(signed.resolve(file + ".md5")), file);
      assertTrue(Files.exists(signed.resolve(file + ".sha1")), file);
      assertFalse(Files.exists(unsigned.resolve(file + ".asc")), file);
      run("gpg", "--verify", signed.resolve(file) + ".asc", signed.resolve(file).toString());
    }
  }

  @Test
  void secondBuildCompilesNothingAndGivesTheSameBytes() throws IOException {
    assertFalse(secondBuild.contains("Compiling "), secondBuild);
    for (String file : files()) {
      assertEquals(-1, Files.mismatch(unsigned.resolve(file), signed.resolve(file)), file);
    }
  }

  @Test
  void pomsHaveWhatMavenCentralRequires() throws Exception {
    var parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    var xpath = XPathFactory.newInstance().newXPath();
    for (String artifact : ARTIFACTS) {
      var pom = parser.parse(signed.resolve(file(artifact, ".pom")).toFile()).getDocumentElement();
      assertEquals(artifact, xpath.evaluate("artifactId", pom));
      assertEquals(URL, xpath.evaluate("url", pom));
      assertEquals(URL, xpath.evaluate("scm/url", pom));
      assertEquals("scm:git:" + URL, xpath.evaluate("scm/connection", pom));
      for (String path : List.of("name", "description", "licenses/*/url", "developers/*/name")) {
        assertTrue(xpath.evaluate(path, pom).matches("[^$]+"), path + " of " + artifact);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "gofka, io/gofka/EmbeddedNode",
    "gofka-client, io/gofka/client/Codec",
    "gofka-testing, io/gofka/testing/GofkaCluster"
  })
  void publicTypeHasItsClassSourceAndJavadoc(String artifact, String type) throws IOException {
    assertHas(file(artifact, ".jar"), type + ".class");
    assertHas(file(artifact, "-sources.jar"), type + ".java");
    assertHas(file(artifact, "-javadoc.jar"), type + ".html");
  }

  private static void assertHas(String file, String entry) throws IOException {
    try (var jar = new JarFile(signed.resolve(file).toFile())) {
      assertNotNull(jar.getEntry(entry), entry + " in " + file);
    }
  }

  private static List<String> files() {
    var files =
        new ArrayList<>(List.of(file("gofka", "-testing.jar"), file("gofka", "-cyclonedx.json")));
    ARTIFACTS.forEach(artifact -> ENDINGS.forEach(ending -> files.add(file(artifact, ending))));
    return files;
  }

  private static String file(String artifact, String ending) {
    return "io/gofka/%1$s/%2$s/%1$s-%2$s%3$s".formatted(artifact, BuiltJars.version(), ending);
  }

  private static String deploy(Path checkout, MavenRepository local, String... options) {
    var maven = new ArrayList<>(List.of("mvn", "-B", "-f", checkout.toString(), "deploy"));
    maven.addAll(List.of("-Dmaven.test.skip", "-Dgofka.url=" + URL));
    maven.add("-Dmaven.repo.local=" + local.folder());
    maven.addAll(List.of(options));
    return run(maven.toArray(String[]::new));
  }

  private static String run(String... command) {
    Map<String, String> environment = Map.of("GNUPGHOME", keys.toString());
    try (var process = ForkedProcess.start(List.of(command), environment, null)) {
      ForkedProcess.Result result = process.await(Hang.LONG_LIMIT);
      assertEquals(0, result.exitCode(), result::all);
      return result.out();
    }
  }
}
