package io.gofka.system.docker;

import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.support.Need;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds images in a store that all tests and runs share, on stand-ins for the base images. The
 * store is in the user's cache directory. Only one process at a time builds.
 */
final class PodmanImages {
  private static final Path FOLDER = TestFolders.cache().resolve("podman");
  static final Path STORE = FOLDER.resolve("store");

  /** Has a file for each image, whose date is that of the image's last use. */
  private static final Path USED = FOLDER.resolve("used");

  private static final Duration KEPT = Duration.ofHours(12);
  private static final String DEBIAN = "debian:trixie-slim";
  private static final String MAVEN = "maven:3.10-eclipse-temurin-25";
  private static final String STAND_IN = PodmanHost.SCRIPTS + "/stand-in.sh";

  private interface Work {
    void doOn(PodmanHost host) throws IOException;
  }

  private PodmanImages() {}

  /** Builds docker/Dockerfile, unless the store has an image of that name. */
  static void build(String name, List<String> options) throws IOException {
    once(
        name,
        host -> {
          removeUnused(host);
          requireDebian(host, DEBIAN);
          requireMaven(host);
          var command = new ArrayList<>(List.of("podman", "build", "--format=docker", "--layers"));
          command.addAll(List.of("--pull=never", "--network=host", "--tag", name));
          command.add("--volume=" + mavenRepository() + ":/m2:ro");
          command.addAll(options);
          command.addAll(List.of("--file", "docker/Dockerfile", "."));
          host.output(command.toArray(String[]::new));
        });
  }

  static void seaweedFs(String name) throws IOException {
    Need.SEAWEEDFS.require();
    once(
        name,
        host -> {
          requireDebian(host, DEBIAN);
          host.output("bash", STAND_IN, "seaweedfs", name, DEBIAN);
        });
  }

  private static String mavenRepository() {
    return System.getProperty(
        "gofka.repository", System.getProperty("user.home") + "/.m2/repository");
  }

  private static synchronized void once(String name, Work work) throws IOException {
    Path used = Files.createDirectories(USED).resolve(name.replace('/', '+'));
    if (!Files.exists(used)) {
      try (var channel =
              FileChannel.open(
                  FOLDER.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
          FileLock lock = channel.lock()) {
        if (lock.isValid() && !Files.exists(used)) {
          onHost(work);
          Files.createFile(used);
        }
      }
    }
    Files.writeString(used, name);
  }

  private static void onHost(Work work) throws IOException {
    Path folder = FOLDER.resolve("host");
    TestFolders.delete(folder);
    try (var host = new PodmanHost(folder, STORE, Optional.empty())) {
      work.doOn(host);
    }
  }

  private static boolean lacks(PodmanHost host, String image) {
    return host.call("podman", "image", "exists", image).exitCode() != 0;
  }

  private static void requireDebian(PodmanHost host, String name, String... packages)
      throws IOException {
    if (lacks(host, name)) {
      Path file = FOLDER.resolve("host/debian.tar");
      // The download needs the machine's network.
      var download =
          List.of("bash", STAND_IN, "packages", file.toString(), String.join(",", packages));
      ContainerEngine.succeeded(download, ForkedProcess.run(download, LONG_LIMIT));
      host.output("bash", STAND_IN, "debian", name, file.toString());
      Files.delete(file);
    }
  }

  /** With the machine's Temurin, which the real image has too, or else with Debian's JDK. */
  private static void requireMaven(PodmanHost host) throws IOException {
    if (!lacks(host, MAVEN)) {
      return;
    }
    Optional<String> temurin =
        Stream.of("amd64", "arm64")
            .map("/usr/lib/jvm/temurin-25-jdk-"::concat)
            .filter(folder -> Files.isExecutable(Path.of(folder, "bin/jlink")))
            .findFirst();
    if (temurin.isPresent()) {
      host.output("bash", STAND_IN, "maven", MAVEN, DEBIAN, temurin.get());
    } else {
      requireDebian(host, "jdk:25", "openjdk-25-jdk-headless");
      host.output("bash", STAND_IN, "maven", MAVEN, "jdk:25");
    }
  }

  /** Each jar leaves about 300 MB. */
  private static void removeUnused(PodmanHost host) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.list(USED)) {
      files = all.toList();
    }
    for (Path file : files) {
      if (Files.getLastModifiedTime(file).toInstant().isBefore(Instant.now().minus(KEPT))) {
        Files.delete(file);
        host.output("podman", "rmi", "--ignore", file.getFileName().toString().replace('+', '/'));
      }
    }
    host.output("podman", "image", "prune", "--force", "--filter=until=" + KEPT.toHours() + "h");
  }
}
