package io.gofka.system.dependency;

import static io.gofka.support.Hang.LIMIT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.gofka.common.http.TestProxy;
import io.gofka.common.http.TestSocksProxy;
import io.gofka.common.tls.TestCertificates;
import io.gofka.node.login.TestHttpServer;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.MavenJars;
import io.gofka.system.process.Ports;
import io.gofka.testing.GofkaCluster;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/** What {@code gofka-client} holds, and a program that has it beside a Vert.x of its own. */
class ClientJarIT {
  private static final Pattern CONTENTS =
      Pattern.compile(
          "io/gofka/(client|common|protocol|schema|streams|shaded)/.*\\.class|module-info\\.class"
              + "|META-INF/(MANIFEST\\.MF|LICENSE.*|NOTICE|gofka-client/.*|versions/9/io/gofka/shaded/.*)");
  private static final Pattern PUBLIC = Pattern.compile(".*/io/gofka/(client|streams)/[^/]+");
  private static final Pattern BUNDLED = Pattern.compile("(io/(gofka|netty|vertx)|net/jpountz)/.*");

  /** Whole artifacts that Vert.x and Netty use only if they are there, or only while compiling. */
  private static final Pattern OPTIONAL =
      Pattern.compile(
          "io/gofka/shaded/io/(netty/(channel/(epoll|kqueue|uring)|internal/tcnative|handler/codec/haproxy|pkitesting)"
              + "|vertx/(codegen|docgen))/.*");

  private static final Pattern DECLARED = Pattern.compile("(?s)<dependency>.*?<artifactId>(.*?)<");
  private static final String OF_MUTINY = "smallrye-common-annotation|jctools-core";
  private static final String VERTX_5 = "vertx-core|vertx-core-logging|netty-(?!.*epoll).*";
  private static final String AVRO = "avro|jackson-annotations|jackson-databind";

  private static final String RESULTS = "[gzip, snappy, lz4, zstd]\n400 letters\n";
  private static final String NO_AVRO =
      "AvroCodec needs a library: add org.apache.avro:avro to the dependencies\n";

  @TempDir static Path project;
  private static String pom;
  private static GofkaCluster cluster;

  @BeforeAll
  static void compileAndStart() throws IOException {
    pom = Files.readString(BuiltJars.client().resolveSibling("poms/gofka-client.pom"));
    Path source = project.resolve("ClientProject.java");
    try (InputStream text = ClientJarIT.class.getResourceAsStream("ClientProject.java")) {
      Files.copy(text, source);
    }
    Path descriptor =
        Files.writeString(
            project.resolve("module-info.java"),
            "module shop { requires io.gofka.client; requires io.vertx.core; requires org.apache.avro; }");
    String modules = path(libraries(OF_MUTINY, VERTX_5, AVRO));
    String[] javac = {"-p", modules, "-d", classes(), source.toString(), descriptor.toString()};
    assertEquals(
        0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, javac));
    cluster = GofkaCluster.start();
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  @InLongRuns
  void jarHasNothingOfANodeOrThatCouldMeetTheLibrariesOfAProject() throws IOException {
    try (JarFile jar = new JarFile(BuiltJars.client().toFile())) {
      assertEquals(
          List.of(),
          jar.stream()
              .filter(entry -> !entry.isDirectory() && !CONTENTS.matcher(entry.getName()).matches())
              .toList());
    }
  }

  @Test
  @InLongRuns
  void classesReferToNothingThatTheBuildLeavesOut() throws IOException {
    Map<String, String> missingWithUser = new TreeMap<>();
    try (JarFile jar = new JarFile(BuiltJars.client().toFile())) {
      for (JarEntry entry :
          jar.stream().filter(file -> file.getName().endsWith(".class")).toList()) {
        boolean isLibrary = entry.getName().contains("/shaded/");
        for (String used : typesIn(jar.getInputStream(entry).readAllBytes())) {
          if (BUNDLED.matcher(used).matches()
              && jar.getEntry(used + ".class") == null
              && !(isLibrary && OPTIONAL.matcher(used).matches())) {
            missingWithUser.put(used, entry.getName());
          }
        }
      }
    }
    assertEquals(Map.of(), missingWithUser);
  }

  private static Set<String> typesIn(byte[] classFile) {
    Set<String> types = new TreeSet<>();
    Remapper collector =
        new Remapper(Opcodes.ASM9) {
          @Override
          public String map(String type) {
            types.add(type);
            return type;
          }
        };
    new ClassReader(classFile).accept(new ClassRemapper(new ClassWriter(0), collector), 0);
    return types;
  }

  /** The JVM would print a warning. */
  @Test
  @InLongRuns
  void bundledLz4TriesNeitherNativeCodeNorUnsafe() {
    String jars = path(libraries(OF_MUTINY, VERTX_5));

    String loaded = run("plain", "-verbose:class", "-cp", jars, "shop.ClientProject");

    assertTrue(loaded.contains("LZ4JavaSafeCompressor"));
    assertEquals(
        List.of(),
        loaded.lines().filter(line -> line.matches(".*jpountz\\S*(JNI|Unsafe).*")).toList());
  }

  @Test
  @InLongRuns
  void nativeCodeOfTheProjectsLz4IsUsedAlsoOnTheModulePath() throws IOException {
    String jars = path(libraries(OF_MUTINY, VERTX_5, AVRO, "lz4-java"));
    Path loaded = project.resolve("loaded.txt");

    String results =
        run(
            "native",
            "-Xlog:class+load:file=" + loaded,
            "-p",
            jars,
            "-m",
            "shop/shop.ClientProject");

    assertEquals(RESULTS + "fragile\n", results);
    assertTrue(Files.readString(loaded).contains(" net.jpountz.lz4.LZ4JNISafeDecompressor "));
    assertFalse(Files.readString(loaded).contains(".Lz4Block "));
  }

  /** The class of the same name for Java 8 makes compression take half as long again. */
  @Test
  @InLongRuns
  void lz4HasItsCodeForJava9AndLater() throws IOException {
    try (JarFile jar =
        new JarFile(BuiltJars.client().toFile(), false, JarFile.OPEN_READ, Runtime.version())) {
      JarEntry entry = jar.getJarEntry("io/gofka/shaded/net/jpountz/util/ByteArrays.class");
      String code = new String(jar.getInputStream(entry).readAllBytes(), ISO_8859_1);
      assertTrue(code.contains("java/lang/invoke/VarHandle"));
    }
  }

  @Test
  @InLongRuns
  void methodsWithTypesOfVertxAreDeprecated() throws IOException {
    JavaClasses types;
    try (JarFile jar = new JarFile(BuiltJars.client().toFile())) {
      types = new ClassFileImporter().withImportOption(file -> file.matches(PUBLIC)).importJar(jar);
    }
    assertEquals(
        Map.of("tls", true, "toFuture", true, "toUni", true, "vertx", true),
        types.stream()
            .flatMap(type -> type.getMethods().stream())
            .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
            .filter(method -> method.getAllInvolvedRawTypes().toString().contains(".shaded."))
            .collect(
                Collectors.toMap(
                    JavaMethod::getName, method -> method.isAnnotatedWith(Deprecated.class))));
  }

  @Test
  @InLongRuns
  void programRunsBesideVertx4AndTheFirstMutinyOfQuarkus3() {
    String older =
        MavenJars.classPath("io.vertx:vertx-core:4.1.4", "io.smallrye.reactive:mutiny:2.1.0");
    String jars = path(libraries().filter(jar -> !jar.contains("mutiny-")), older);

    assertEquals(RESULTS + NO_AVRO, run("four", "-cp", jars, "shop.ClientProject"));
  }

  @Test
  void programRunsBesideVertx5() {
    String jars = path(libraries(OF_MUTINY, VERTX_5, AVRO));

    assertEquals(RESULTS + "fragile\n", run("five", "-cp", jars, "shop.ClientProject"));
  }

  /** The JVM doesn't start if two of the modules have the same package. */
  @Test
  @InLongRuns
  void programRunsOnTheModulePathBesideVertxAndTheJarForTests() {
    String jars = path(libraries(OF_MUTINY, VERTX_5, AVRO), BuiltJars.testing().toString());

    assertEquals(
        RESULTS + "fragile\n",
        run(
            "modules",
            "-p",
            jars,
            "--add-modules=io.gofka.testing",
            "-m",
            "shop/shop.ClientProject"));
  }

  @Test
  @InLongRuns
  void jarFetchesTokensThroughAnHttpProxyAndThroughSocks(@TempDir Path folder) throws IOException {
    // Java would also compile a module-info.java beside the source.
    Path source = folder.resolve("TokenProject.java");
    try (InputStream text = ClientJarIT.class.getResourceAsStream("TokenProject.java")) {
      Files.copy(text, source);
    }
    var ca = new TestCertificates("Company");
    HttpServer issuer = startIssuer(ca);
    String closed = "127.0.0.1:" + Ports.free();
    try (var socks = new TestSocksProxy();
        var tunnel = new TestProxy(issuer.getAddress().getPort())) {
      List<String> command =
          Java.command(
              "200m",
              List.of(
                  "-XX:TieredStopAtLevel=1",
                  "-XX:+UseSerialGC",
                  "-Dhttp.nonProxyHosts=",
                  "-Dhttps.proxyHost=127.0.0.1",
                  "-Dhttps.proxyPort=" + tunnel.port(),
                  "-Dhttps.proxyUser=" + TestProxy.USER,
                  "-Dhttps.proxyPassword=" + TestProxy.PASSWORD,
                  "-DsocksProxyHost=127.0.0.1",
                  "-DsocksProxyPort=" + socks.port(),
                  "-Djava.net.socks.username=ann",
                  "-Djava.net.socks.password=hush"));
      Path trust = Files.writeString(project.resolve("ca.pem"), ca.ca().chainPem());
      command.addAll(List.of("-cp", path(libraries(OF_MUTINY)), source.toString()));
      command.addAll(List.of(String.valueOf(LIMIT.toMillis()), trust.toString()));
      command.addAll(List.of("https://" + closed, "http://" + closed));

      ForkedProcess.Result result = ForkedProcess.run(command, LIMIT);

      assertEquals("issued\nann:hush\n", result.out(), result::all);
    } finally {
      issuer.stop(0);
    }
  }

  private static HttpServer startIssuer(TestCertificates ca) {
    HttpServer issuer = TestHttpServer.encrypted(ca.trusting(ca.node("issuer")), false);
    issuer.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{\"access_token\":\"issued\"}".getBytes(ISO_8859_1));
          }
        });
    issuer.start();
    return issuer;
  }

  /** What the client's POM declares, and the artifacts that match. */
  private static Stream<String> libraries(String... more) {
    List<String> artifacts = new ArrayList<>(List.of(more));
    DECLARED.matcher(pom).results().forEach(declared -> artifacts.add(declared.group(1)));
    Pattern jars = Pattern.compile("(" + String.join("|", artifacts) + ")-[0-9].*\\.jar");
    return Stream.of(Java.testClassPath().split(File.pathSeparator))
        .filter(jar -> jars.matcher(Path.of(jar).getFileName().toString()).matches())
        .filter(jar -> !jar.contains("tools" + File.separator + "jackson"));
  }

  private static String path(Stream<String> libraries, String... more) {
    return Stream.of(
            Stream.of(classes(), BuiltJars.client().toString()), libraries, Stream.of(more))
        .flatMap(entries -> entries)
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static String classes() {
    return project.resolve("classes").toString();
  }

  private static String run(String name, String... launch) {
    List<String> command =
        Java.command("200m", List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of(launch));
    command.addAll(List.of(name, cluster.registryUrl(), cluster.bootstrap()));
    ForkedProcess.Result result = ForkedProcess.run(command, LIMIT);
    assertEquals(0, result.exitCode(), result::all);
    return result.out();
  }
}
