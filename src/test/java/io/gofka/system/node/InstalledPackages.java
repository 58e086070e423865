package io.gofka.system.node;

import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Need;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What {@code .ci/pack} makes of this build, installed in a folder with spaces in its name: the
 * archive in {@code archive}, the wheel in {@code venv}, and the package for npm in {@code
 * node_modules}. The only Java on the PATH and in JAVA_HOME is a Java 8 that can't run.
 */
final class InstalledPackages implements AutoCloseable {
  private final Path folder = TestFolders.create("packages with spaces");
  private final Path temporary = TestFolders.create("packages-tmp");
  private final Map<String, String> environment = new HashMap<>();

  InstalledPackages() throws IOException {
    Path java8 = Files.createDirectories(folder.resolve("java8/bin")).getParent();
    Files.writeString(java8.resolve("release"), "JAVA_VERSION=\"1.8.0_402\"\n");
    Files.writeString(java8.resolve("bin/java"), "#!/bin/sh\nexit 99\n");
    environment.put("JAVA_HOME", java8.toString());
    environment.put("PATH", java8.resolve("bin") + ":" + System.getenv("PATH"));
    // With -Xshare, no process makes a class-data archive in the background.
    environment.put(
        "GOFKA_OPTS",
        "-Xmx256m -XX:TieredStopAtLevel=1 -Xshare:auto -Djava.io.tmpdir=" + temporary);
    environment.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    environment.put("CHECKOUT", Path.of("").toAbsolutePath().toString());
    environment.put("PYTHON", Need.PYTHON_WITH_PYTEST.toString());
    environment.put("MODULES", Need.NODE_EXAMPLE_MODULES.toString());
    environment.put("PIP_DISABLE_PIP_VERSION_CHECK", "1");
    environment.put("PIP_ROOT_USER_ACTION", "ignore");
    environment.put("npm_config_cache", folder.resolve("npm-cache").toString());
    environment.put("npm_config_offline", "true");
    environment.put("npm_config_update_notifier", "false");

    pack("--quick --output files");
    out(
        """
        chmod +x java8/bin/java
        mkdir archive
        tar -xzf files/gofka-*-linux-*.tar.gz --strip-components 1 -C archive
        "$PYTHON" -m venv --system-site-packages --without-pip venv
        venv/bin/python -m pip install --no-index --no-cache-dir --find-links files gofka
        echo '{}' > package.json
        npm install --ignore-scripts --no-audit --no-fund ./files/gofka-*-npm*.tgz
        rm files/*linux*

        mkdir project
        cp "$CHECKOUT"/examples/python/*.py "$CHECKOUT"/src/test/resources/packages/* project
        cp "$CHECKOUT"/examples/node/*.js "$CHECKOUT"/examples/node/package.json project
        ln -s "$MODULES" project/node_modules
        """);
  }

  /** Packs the machine's Temurin 25, as a release does, or else the JDK of the tests. */
  String pack(String options) {
    String jdk =
        Stream.of("amd64", "arm64")
            .map("/usr/lib/jvm/temurin-25-jdk-"::concat)
            .filter(home -> Files.isExecutable(Path.of(home, "bin/jlink")))
            .findFirst()
            .orElse(System.getProperty("java.home"));
    return out(
        "\"$PYTHON\" \"$CHECKOUT/.ci/pack\" '%s' --input '%s' %s"
            .formatted(jdk, GofkaProcess.jar().toAbsolutePath().getParent(), options));
  }

  Path folder() {
    return folder;
  }

  /** The folder for Java's temporary files. */
  Path temporary() {
    return temporary;
  }

  /** The processes of the packages' runtimes, with or without a parent. */
  List<ProcessHandle> javas() throws IOException {
    String installed = folder.toRealPath().toString();
    return ProcessHandle.allProcesses()
        .filter(process -> process.info().command().orElse("").startsWith(installed))
        .toList();
  }

  ForkedProcess start(String script) {
    List<String> command = List.of("sh", "-ec", "cd \"$0\"\n" + script, folder.toString());
    return ForkedProcess.start(command, environment, null);
  }

  ForkedProcess.Result run(String script) {
    try (ForkedProcess shell = start(script)) {
      return shell.await(LONG_LIMIT);
    }
  }

  /** The output of a script that has to succeed. */
  String out(String script) {
    ForkedProcess.Result result = run(script);
    assertEquals(0, result.exitCode(), () -> script + "\n" + result.all());
    return result.out();
  }

  /** The installations take a gigabyte. */
  @Override
  public void close() {
    TestFolders.delete(folder);
  }
}
