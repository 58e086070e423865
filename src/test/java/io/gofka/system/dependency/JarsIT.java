package io.gofka.system.dependency;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.MavenJars;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Programs that have the built jars on their class path, and of other jars only what they need. */
class JarsIT {
  /** What the POM declares for everybody: not the libraries that only a server needs. */
  private static final Pattern CLIENT_LIBRARIES =
      Pattern.compile(
          "(vertx-core|vertx-core-logging|netty-(?!transport-native-epoll|transport-classes|tcnative-boringssl).*|jackson-core"
              + "|mutiny|smallrye-common-annotation|jctools-core|slf4j-api|lz4-java|snappy-java"
              + "|zstd-jni)-[0-9].*\\.jar");

  private static final Pattern BROUGHT_BY_USERS =
      Pattern.compile(
          "org/rocksdb/|librocksdbjni|(?<!hazelcast/shaded/)tools/jackson/|org/apache/kafka/|io/micrometer/|io/opentelemetry/");

  private static final String PUBLIC = "io/gofka/testing/";
  private static final String MOVED = PUBLIC + "shaded/";

  @Test
  @InLongRuns
  void projectWithAnOldKafkaClientRunsItsTestsOnOurCluster() {
    var result =
        run(
            List.of("--enable-native-access=ALL-UNNAMED"), // For the Kafka client's own codecs.
            "OldProject.java",
            Stream.of(BuiltJars.testing().toString(), MavenJars.kafkaClient("2.8.2")),
            "none",
            "gzip",
            "snappy",
            "lz4",
            "zstd");
    assertEquals(
        "none is there\ngzip is there\nsnappy is there\nlz4 is there\nzstd is there\n",
        result.out(),
        result::all);
    assertEquals("", result.err());
  }

  @Test
  @InLongRuns
  void jarForTestsAloneHasARegistryForAllLanguages() {
    var result = run("SchemaProject.java", Stream.of(BuiltJars.testing().toString()));
    assertEquals(
        """
        AVRO: first 200, compatible 200, incompatible 409, invalid 422
        PROTOBUF: first 200, compatible 200, incompatible 409, invalid 422
        JSON: first 200, compatible 200, incompatible 409, invalid 422
        drafts of JSON Schema: [200, 200, 200, 200, 200]
        """,
        result.out(),
        result::all);
    assertEquals("", result.err());
  }

  @Test
  void clientNeedsOnlyTheLibrariesThatItDeclares() {
    Stream<String> libraries =
        Stream.of(Java.testClassPath().split(File.pathSeparator))
            .filter(
                jar -> CLIENT_LIBRARIES.matcher(Path.of(jar).getFileName().toString()).matches());
    var result =
        run(
            "NewProject.java",
            Stream.concat(
                Stream.of(BuiltJars.plain().toString(), BuiltJars.testing().toString()),
                libraries));
    assertEquals("orders-0@0 o-1: tea\norders-0@1 o-2: milk\n", result.out(), result::all);
  }

  @Test
  void jarForTestsHasNothingThatCouldMeetTheLibrariesOfAProject() throws IOException {
    Set<String> ours = new TreeSet<>();
    try (JarFile jar = new JarFile(BuiltJars.testing().toFile())) {
      for (String name : names(jar)) {
        assertTrue(name.startsWith(PUBLIC) || name.startsWith("META-INF/"), name);
        assertFalse(
            name.startsWith("META-INF/services/") && !name.contains("/io.gofka.testing."), name);
        assertFalse(name.contains("/netty/channel/epoll/"), "JDK 25 warns of native code: " + name);
        assertFalse(name.contains("tcnative"), "JDK 25 warns of native code: " + name);
        if (name.startsWith(PUBLIC) && !name.startsWith(MOVED)) {
          ours.add(name.substring(PUBLIC.length()));
        }
      }
    }
    try (Stream<Path> classes =
        Files.list(GofkaProcess.jar().resolveSibling("classes").resolve(PUBLIC))) {
      assertEquals(
          classes
              .filter(Files::isRegularFile)
              .map(file -> file.getFileName().toString())
              .collect(Collectors.toCollection(TreeSet::new)),
          ours);
    }
  }

  @Test
  void noJarHasWhatUsersBringAndTheOneForTestsHasNoStreams() throws IOException {
    for (Path path : List.of(GofkaProcess.jar(), BuiltJars.plain(), BuiltJars.testing())) {
      try (JarFile jar = new JarFile(path.toFile())) {
        List<String> names = names(jar);
        assertEquals(
            List.of(),
            names.stream().filter(name -> BROUGHT_BY_USERS.matcher(name).find()).toList());
        assertEquals(
            !path.equals(BuiltJars.testing()),
            names.stream().anyMatch(name -> name.contains("io/gofka/streams/")),
            "whether " + path + " has Streams");
      }
    }
  }

  private static List<String> names(JarFile jar) {
    return jar.stream()
        .filter(entry -> !entry.isDirectory())
        .map(entry -> entry.getName())
        .toList();
  }

  private static ForkedProcess.Result run(String program, Stream<String> jars, String... args) {
    return run(List.of(), program, jars, args);
  }

  private static ForkedProcess.Result run(
      List<String> jvmOptions, String program, Stream<String> jars, String... args) {
    try {
      String source = Path.of(JarsIT.class.getResource(program).toURI()).toString();
      String classPath = jars.collect(Collectors.joining(File.pathSeparator));
      List<String> command = Java.onClassPath(classPath, "300m", source, List.of(args));
      command.addAll(1, jvmOptions);
      var result = ForkedProcess.run(command, LIMIT);
      assertEquals(0, result.exitCode(), result::all);
      return result;
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }
}
