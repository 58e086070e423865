package io.gofka.system.dependency;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.gofka.system.process.GofkaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A local repository as after {@code mvn install}. The user's own one keeps the Gofka that it has:
 * all other groups are links into it.
 */
final class MavenRepository {
  private static final Path USERS = Path.of(System.getProperty("gofka.repository"));

  /** The folders that are no links, because Gofka lies below them. */
  private static final List<String> PARENTS = List.of("", "io");

  private final Path folder;

  MavenRepository(Path folder) throws IOException {
    this.folder = folder;
    install("gofka-client", BuiltJars.client());
    install("gofka-testing", BuiltJars.testing());
    for (String parent : PARENTS) {
      for (Path group : list(USERS.resolve(parent))) {
        Path link = folder.resolve(USERS.relativize(group));
        if (!Files.exists(link)) {
          Files.createSymbolicLink(link, group);
        }
      }
    }
  }

  Path folder() {
    return folder;
  }

  /** Hands the groups that the user's repository lacks to it, so that they are downloaded once. */
  void keepDownloads() throws IOException {
    for (String parent : PARENTS) {
      for (Path group : list(folder.resolve(parent))) {
        Path kept = USERS.resolve(folder.relativize(group));
        if (!Files.exists(kept) && !group.equals(gofka())) {
          copyWholeFiles(group, kept);
        }
      }
    }
  }

  /** Another build may use the repository meanwhile, and must never see a part of a file. */
  private static void copyWholeFiles(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = to.resolve(from.relativize(file));
        Path part = Files.createDirectories(copy.getParent()).resolve(UUID.randomUUID() + ".part");
        Files.move(Files.copy(file, part), copy, ATOMIC_MOVE);
      }
    }
  }

  private void install(String artifact, Path jar) throws IOException {
    String version = BuiltJars.version();
    Path ours = Files.createDirectories(gofka().resolve(artifact).resolve(version));
    Path pom = GofkaProcess.jar().resolveSibling("poms").resolve(artifact + ".pom");
    Files.copy(jar, ours.resolve(artifact + "-" + version + ".jar"));
    Files.copy(pom, ours.resolve(artifact + "-" + version + ".pom"));
  }

  private Path gofka() {
    return folder.resolve("io/gofka");
  }

  private static List<Path> list(Path parent) throws IOException {
    try (Stream<Path> groups = Files.list(parent)) {
      return groups.toList();
    }
  }
}
