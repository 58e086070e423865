package io.gofka.system.process;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.LONG_LIMIT;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import io.gofka.support.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The jar of an earlier release, built from its commit in this repository. It is kept in the user's
 * cache directory, so that it is built only once: {@code mvn clean} doesn't remove it.
 */
public final class EarlierRelease {
  public static final EarlierRelease V0_1_0 =
      new EarlierRelease("d466293e754c1917ca96c9620efb4ddad04d6e5f");
  public static final EarlierRelease V0_2_0 =
      new EarlierRelease("1f3dcc46da3ec6e6b70a8481988c4e103bbbadd2");
  public static final EarlierRelease V0_3_0 =
      new EarlierRelease("db7476de1bc58a1a5dcb4d327d43261b0be2c4ed");
  public static final EarlierRelease V0_4_0 =
      new EarlierRelease("bc6afaf8b829b0107234508fc8f7e15df2d8c392");
  public static final EarlierRelease V0_5_0 =
      new EarlierRelease("eed12f67cd806d0e5f770644e6bfae7be1bc9382");

  /** The release that CI tests against. A test of what a release lacks names that release. */
  public static final EarlierRelease LATEST = V0_5_0;

  private static final String CLASSES = "classes.jar";

  private final String commit;
  private final Path jar;

  /**
   * @param commit its full hash
   */
  public EarlierRelease(String commit) {
    this.commit = commit;
    this.jar = TestFolders.cache().resolve(commit).resolve("gofka.jar");
  }

  /** The jar, built now if it isn't there yet. */
  public Path jar() throws IOException {
    if (Files.exists(jar)) { // It appears there when it is complete.
      return jar;
    }
    requireCommit();
    SharedFile.makeOnce(jar, Optional.empty(), this::buildIn);
    return jar;
  }

  /** Its own classes without libraries, with those of {@code io.gofka.testing}. */
  public Path classes() throws IOException {
    return jar().resolveSibling(CLASSES);
  }

  private void requireCommit() {
    Need.GIT.require();
    ForkedProcess.Result found =
        ForkedProcess.run(List.of("git", "cat-file", "-e", commit + "^{commit}"), LIMIT);
    if (found.exitCode() != 0) {
      throw new AssertionError(
          "The test builds the release in commit "
              + commit
              + ", which git can't find. Use a full clone, or run git fetch --unshallow.\n"
              + found.all());
    }
  }

  private Path buildIn(Path sources) throws IOException {
    Path archive = sources.resolve("sources.tar");
    run(List.of("git", "archive", "--format=tar", "-o", archive.toString(), commit), LIMIT);
    run(List.of("tar", "-xf", archive.toString(), "-C", sources.toString()), LIMIT);
    var maven = new ArrayList<>(List.of("mvn", "-B", "-q", "-Dmaven.test.skip", "package"));
    maven.addAll(List.of("-f", sources.resolve("pom.xml").toString()));
    String repository = System.getProperty("gofka.repository", "");
    if (!repository.isEmpty()) {
      maven.add("-Dmaven.repo.local=" + repository);
    }
    run(maven, LONG_LIMIT);
    try (var plain = Files.newDirectoryStream(sources.resolve("target"), "gofka-[0-9]*[0-9].jar")) {
      Files.copy(plain.iterator().next(), jar.resolveSibling(CLASSES), REPLACE_EXISTING);
    }
    return sources.resolve("target/gofka.jar");
  }

  static void run(List<String> command, Duration limit) {
    try (var process = ForkedProcess.start(command, Map.of("MAVEN_OPTS", "-Xmx1g"), null)) {
      ForkedProcess.Result result = process.await(limit);
      if (result.exitCode() != 0) {
        throw new AssertionError(
            String.join(" ", command) + " ended with " + result.exitCode() + ":\n" + result.all());
      }
    }
  }
}
