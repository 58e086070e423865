package io.gofka.system.process;

import io.gofka.support.Hang;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Jars that can't be on the tests' own class path. Maven fetches them at their first use. */
public final class MavenJars {
  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>io.gofka</groupId><artifactId>jars-for-tests</artifactId><version>1</version>
        <dependencies>%s</dependencies>
      </project>
      """;
  private static final String DEPENDENCY =
      """
      <dependency>
        <groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version><classifier>%s</classifier>
      </dependency>
      """;

  private MavenJars() {}

  /** The class path of Kafka's client, which logs nothing. */
  public static String kafkaClient(String version) {
    return classPath("org.apache.kafka:kafka-clients:" + version, "org.slf4j:slf4j-nop:1.7.36");
  }

  /**
   * The class path of artifacts and their dependencies. It begins with the first artifact.
   *
   * @param artifacts each as {@code group:artifact:version[:classifier]}
   */
  public static String classPath(String... artifacts) {
    String name = String.join("+", artifacts).replace(':', '_');
    Path file = GofkaProcess.jar().resolveSibling("class-paths").resolve(name);
    try {
      SharedFile.makeOnce(file, Optional.empty(), folder -> resolve(artifacts, folder));
      return Files.readString(file);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /**
   * A file that is no jar, such as a distribution.
   *
   * @param artifact as {@code group:artifact:version:type}
   */
  public static Path file(String artifact) throws IOException {
    Path file = GofkaProcess.jar().resolveSibling("downloads").resolve(artifact.replace(':', '_'));
    SharedFile.makeOnce(
        file,
        Optional.empty(),
        folder -> {
          Path copies = folder.resolve("copies");
          runMaven(folder, "", "copy", "-Dartifact=" + artifact, "-DoutputDirectory=" + copies);
          try (Stream<Path> files = Files.list(copies)) {
            return files.findFirst().orElseThrow();
          }
        });
    return file;
  }

  private static Path resolve(String[] artifacts, Path folder) throws IOException {
    String dependencies =
        Stream.of(artifacts).map(MavenJars::dependency).collect(Collectors.joining());
    Path file = folder.resolve("class-path");
    runMaven(folder, dependencies, "build-classpath", "-Dmdep.outputFile=" + file);
    return file;
  }

  /** Runs a goal of Maven's dependency plugin. */
  private static void runMaven(Path folder, String dependencies, String goal, String... options)
      throws IOException {
    Path pom = Files.writeString(folder.resolve("pom.xml"), POM.formatted(dependencies));
    var maven = new ArrayList<>(List.of("mvn", "-B", "-q", "-f", pom.toString()));
    String repository = System.getProperty("gofka.repository", "");
    if (!repository.isEmpty()) {
      maven.add("-Dmaven.repo.local=" + repository);
    }
    maven.add("org.apache.maven.plugins:maven-dependency-plugin:3.11.0:" + goal);
    maven.addAll(List.of(options));
    EarlierRelease.run(maven, Hang.LONG_LIMIT);
  }

  private static String dependency(String artifact) {
    String[] parts = artifact.split(":");
    return DEPENDENCY.formatted(parts[0], parts[1], parts[2], parts.length > 3 ? parts[3] : "");
  }
}
