package io.gofka.system.dependency;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.system.process.GofkaProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;

/** The jars of this build that other projects depend on. */
final class BuiltJars {
  private BuiltJars() {}

  static Path plain() {
    return artifact("");
  }

  static Path testing() {
    return artifact("-testing");
  }

  static Path client() {
    return GofkaProcess.jar().resolveSibling("gofka-client-" + version() + ".jar");
  }

  static String version() {
    try (var fat = new JarFile(GofkaProcess.jar().toFile())) {
      return fat.getManifest().getMainAttributes().getValue("Implementation-Version");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** By the version of this build, since the folder may still have the jars of another one. */
  private static Path artifact(String classifier) {
    Path jar = GofkaProcess.jar().resolveSibling("gofka-" + version() + classifier + ".jar");
    assertTrue(Files.exists(jar), () -> "no " + jar + ": ./mvnw -B -Dmaven.test.skip install");
    return jar;
  }
}
