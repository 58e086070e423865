package io.gofka.node.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.Checksum;

/**
 * The first step of a build: deletes output whose inputs have changed, so that the later steps make
 * it anew. Those steps notice only edited files. They miss removed files, and the users of a
 * changed constant or signature.
 *
 * <p>Java runs this file from its source, so it may use only the JDK.
 */
public final class StaleOutput {
  /** Ends the fingerprint of classes that only builds with the linter have compiled. */
  private static final String LINTED = " linted";

  private final Path project;
  private final Path target;
  private final Path fingerprints;

  StaleOutput(Path project) {
    this.project = project;
    target = project.resolve("target");
    fingerprints = target.resolve("fingerprints");
  }

  /** Runs in the project's folder. The POM sets the properties. */
  public static void main(String[] args) throws IOException {
    var output = new StaleOutput(Path.of("").toAbsolutePath());
    if (Boolean.getBoolean("edited")) {
      output.keepUntilNextBuild();
    } else {
      output.remove(Boolean.getBoolean("strict"));
    }
  }

  void keepUntilNextBuild() throws IOException {
    delete(fingerprints, file -> true);
  }

  void remove(boolean isLinting) throws IOException {
    String generated = Runtime.version() + checksum("pom.xml", "src/main/resources/proto");
    String main = generated + checksum("src/main/java", "src/main/resources/schemas");
    String tests = main + checksum("src/test/java");
    String linted = isLinting ? LINTED : "";
    removeIfChanged(
        "generated",
        generated,
        file -> true,
        "schemas",
        "dependency-maven-plugin-markers",
        "generated-sources",
        "protobuf-maven-plugin");
    removeIfChanged("main", main + linted, file -> true, "classes", "jar-classes");
    removeIfChanged("tests", tests + linted, file -> true, "test-classes");
    removeIfChanged(
        "resources",
        checksum("src/main/resources", "src/test/resources", "webroot", "docs"),
        file -> !file.toString().endsWith(".class"),
        "classes",
        "jar-classes",
        "test-classes");
  }

  private void removeIfChanged(
      String name, String fingerprint, Predicate<Path> isOutput, String... folders)
      throws IOException {
    Path file = Files.createDirectories(fingerprints).resolve(name);
    String last = Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
    if (!last.equals(fingerprint) && !last.equals(fingerprint + LINTED)) {
      Files.deleteIfExists(file); // An interrupted removal is repeated.
      for (String folder : folders) {
        delete(target.resolve(folder), isOutput);
      }
    }
    Files.writeString(file, fingerprint);
  }

  /** Of names and contents, because a checkout or an archive may give a file any date. */
  private String checksum(String... inputs) throws IOException {
    Checksum checksum = new CRC32();
    for (String input : inputs) {
      for (Path file : childrenFirst(project.resolve(input))) {
        // Editors keep hidden files beside the sources.
        if (Files.isRegularFile(file) && !file.getFileName().toString().startsWith(".")) {
          checksum.update(project.relativize(file).toString().getBytes(UTF_8));
          checksum.update(Files.readAllBytes(file));
        }
      }
    }
    return " " + checksum.getValue();
  }

  private static void delete(Path tree, Predicate<Path> isOutput) throws IOException {
    for (Path file : childrenFirst(tree)) {
      if (Files.isDirectory(file)) {
        file.toFile().delete(); // Only if it is empty now.
      } else if (isOutput.test(file)) {
        Files.delete(file);
      }
    }
  }

  private static List<Path> childrenFirst(Path tree) throws IOException {
    if (!Files.exists(tree)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(tree)) {
      return files.sorted(Comparator.reverseOrder()).toList();
    }
  }
}
