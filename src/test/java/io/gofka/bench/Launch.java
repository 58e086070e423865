package io.gofka.bench;

import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The two ways in which users start a node. */
enum Launch {
  JAR,
  /** With what the script keeps in its cache after a first start and a first command. */
  SCRIPT;

  static final Launch CHOSEN =
      Comparison.variable("GOFKA_BENCH_NO_SCRIPT").isPresent() ? JAR : SCRIPT;

  private static final long MIN_ARCHIVE_BYTES = 1 << 20;
  private static final Map<Path, Installed> INSTALLED = new HashMap<>();

  /** A script, and the variables with which it finds its filled cache. */
  record Installed(Path script, Map<String, String> variables) {}

  String command() {
    return this == JAR ? "java -jar" : "gofka";
  }

  Function<BrokerSettings, Broker> ofThisBuild() throws IOException {
    return of(GofkaProcess.jar());
  }

  Function<BrokerSettings, Broker> of(Path jar) throws IOException {
    if (!Files.isRegularFile(jar)) {
      throw new IllegalArgumentException("there is no jar " + jar);
    }
    if (this == SCRIPT) {
      Installed installed = installed(jar);
      return settings -> GofkaProcess.byScript(settings, installed.script(), installed.variables());
    }
    return settings -> {
      var node = new GofkaProcess(settings);
      node.replaceJar(jar);
      return node;
    };
  }

  static Installed installed(Path jar) throws IOException {
    if (!INSTALLED.containsKey(jar)) {
      INSTALLED.put(jar, installAndUse(jar));
    }
    return INSTALLED.get(jar);
  }

  private static Installed installAndUse(Path jar) throws IOException {
    // It outlasts the run, so that the archive is made once for each jar and JDK.
    String name = Integer.toHexString((jar + System.getProperty("java.home")).hashCode());
    Path home = GofkaProcess.jar().resolveSibling("bench/installed-" + name);
    Path script = install(jar, home);
    Path cache = Files.createDirectories(home.resolve("cache"));
    var variables =
        Map.of("JAVA_HOME", System.getProperty("java.home"), "XDG_CACHE_HOME", cache.toString());
    try (Broker first = GofkaProcess.byScript(Comparison.OTHER, script, variables)) {
      first.start();
      var topics = List.of(script.toString(), "topics", "--bootstrap", first.bootstrap());
      var result = ForkedProcess.start(topics, variables, null).await(LONG_LIMIT);
      if (result.exitCode() != 0) {
        throw new IllegalStateException(topics + " has failed: " + result.all());
      }
    }
    Await.until("no process writes to " + cache, LONG_LIMIT, () -> !isNamedByAProcess(cache));
    try (var files = Files.walk(cache)) {
      if (files.noneMatch(file -> file.toFile().length() > MIN_ARCHIVE_BYTES)) {
        throw new IllegalStateException("no archive was made; delete " + cache + " and try again");
      }
    }
    return new Installed(script, variables);
  }

  /** Lays out jar and script as in the archive of a release, and returns the script. */
  private static Path install(Path jar, Path home) throws IOException {
    Path script = Files.createDirectories(home.resolve("bin")).resolve("gofka");
    Path itsOwn = jar.resolveSibling("bin/gofka");
    Files.deleteIfExists(script);
    Files.copy(Files.exists(itsOwn) ? itsOwn : Path.of("gofka"), script);
    Files.deleteIfExists(home.resolve("gofka.jar"));
    Files.createSymbolicLink(home.resolve("gofka.jar"), jar);
    return script;
  }

  private static boolean isNamedByAProcess(Path folder) {
    return ProcessHandle.allProcesses()
        .anyMatch(it -> it.info().commandLine().orElse("").contains(folder.toString()));
  }
}
