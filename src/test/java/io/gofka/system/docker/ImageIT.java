package io.gofka.system.docker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Alone;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Builds docker/Dockerfile, and runs one node from the image. */
@Needs({Need.CONTAINERS, Need.KCAT})
@Alone
class ImageIT {
  /** After that time, Docker kills a container. */
  static final Duration DOCKER_STOP = Duration.ofSeconds(10);

  static final int TERMINATED = 143;
  private static final int KILLED = 137;
  private static final int ELF_PROCESSOR_OFFSET = 18;
  private static final byte ELF_ARM64 = (byte) 183;
  private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

  private final int port = Ports.free();
  private final String kcat = "kcat -b 127.0.0.1:" + port + " -m " + Hang.LIMIT.toSeconds();
  private ContainerEngine engine;

  @BeforeEach
  void start() throws IOException {
    engine = ContainerEngine.start();
  }

  @AfterEach
  void stop() {
    engine.close();
  }

  private Container node(String image, String... options) {
    var arguments = new ArrayList<>(List.of(options));
    arguments.add("--publish=127.0.0.1:" + port + ":" + port);
    arguments.add("--env=GOFKA_BOOTSTRAP=127.0.0.1:" + port);
    arguments.add("--env=KAFKA_LISTENERS=PLAINTEXT://0.0.0.0:" + port);
    arguments.add("--env=KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://127.0.0.1:" + port);
    arguments.add(image);
    return engine.run(arguments).awaitHealthy();
  }

  @Test
  void nodeTakesMoreThanItsMemoryLimitStopsCleanlyAndKeepsItsRecords() throws IOException {
    String[] options = {
      "--memory=256m", "--memory-swap=256m", "--volume=" + engine.volume("data") + ":/var/lib/gofka"
    };
    Container node = node(engine.image(), options);
    node.output("gofka topics create orders --partitions 3");
    engine.outputOnHost(
        "for p in 0 1 2; do seq -f %01000.0f 100000 | "
            + (kcat + " -P -t orders -p $p -X enable.idempotence=true & pids+=($!); done; ")
            + "for pid in ${pids[@]}; do wait $pid || exit; done");

    long startNanos = System.nanoTime();
    assertEquals(TERMINATED, node.stop(), node::log);
    Hang.assertWithin(DOCKER_STOP, startNanos, "the stop");
    assertTrue(node.log().contains("has stopped"), node::log);
    node.remove();

    Container next = node(engine.image(), options);
    assertEquals("300000", engine.outputOnHost(kcat + " -C -e -q -t orders -f '%o\\n' | wc -l"));
    // The kernel does enforce the limit: tail keeps a line in memory.
    assertEquals(KILLED, next.exec("head -c 1G /dev/zero | tail -n 1 > /dev/null").exitCode());
  }

  @Test
  @InLongRuns
  void arbitraryUserOfGroupZeroUsesEveryCodecWithAReadOnlyRoot() throws IOException {
    Container node =
        node(
            engine.image(),
            "--user=1000650000:0",
            "--read-only",
            "--tmpfs=/tmp:noexec",
            "--cap-drop=ALL",
            "--security-opt=no-new-privileges");
    usesEveryCodec(node);
    assertEquals("500", node.output("gofka consume codecs --end | wc -l"));
    assertEquals(
        List.of(
            "liblz4-java.so",
            "libnetty_transport_native_epoll",
            "libsnappyjava.so",
            "libzstd-jni.so"),
        node.output("grep -oP '/opt/gofka/lib/\\K(.*epoll|.*)' /proc/1/maps | sort -u")
            .lines()
            .toList());
  }

  /** The records have many zeros: librdkafka compresses only a batch that gets smaller. */
  private String produce(String codec) {
    return "seq -f %0100.0f 100 | " + kcat + " -P -t codecs -z " + codec;
  }

  private void usesEveryCodec(Container node) {
    node.output("gofka topics create codecs");
    CODECS.forEach(codec -> engine.outputOnHost(produce(codec)));
    assertEquals("500", engine.outputOnHost(kcat + " -C -e -q -t codecs | wc -l"));
  }

  @Test
  @InLongRuns
  void jarAloneSaysOnceThatItCannotLoadZstdAndServesTheOtherCodecs() throws IOException {
    Container node =
        node(
            engine.image(),
            "--tmpfs=/tmp:noexec",
            "--entrypoint=/opt/gofka/bin/gofka",
            "--env=JAVA_HOME=/opt/gofka/java",
            "--env=KAFKA_HEAP_OPTS=-Xmx128m");
    node.output("gofka topics create codecs");
    String refusal = engine.outputOnHost("! " + produce("zstd") + " 2>&1");
    assertTrue(refusal.contains("Unsupported compression type"), refusal);
    List.of("snappy", "lz4").forEach(codec -> engine.outputOnHost(produce(codec)));
    assertEquals(
        engine.outputOnHost("seq -f %0100.0f 100; seq -f %0100.0f 100"),
        engine.outputOnHost(kcat + " -C -e -q -t codecs"));
    List<String> lines = node.log().lines().filter(it -> it.contains("UnsatisfiedLink")).toList();
    assertEquals(2, lines.size(), node::log);
    assertTrue(lines.get(0).matches(".* WARN .* with zstd .*java.io.tmpdir.*"), node::log);
    // The library of snappy says itself why it falls back on Java code.
    assertTrue(lines.get(1).contains("libsnappyjava.so"), node::log);
  }

  @Test
  @InLongRuns
  void nodeWithoutAQuorumIsNotHealthy() throws IOException {
    Container node =
        engine.run(
            List.of(
                "--env=SERVER_NODE_ID=n1",
                "--env=SERVER_ADDRESS=127.0.0.1",
                "--env=SERVER_CLUSTER_PEERS=n1=127.0.0.1:42069,n2=127.0.0.1:42070",
                engine.image()));
    Await.slowlyUntil(
        () -> "the node answers:\n" + node.log(), () -> !node.exec("gofka-health").out().isEmpty());
    assertEquals(1, node.exec("gofka-health").exitCode());
    assertFalse(engine.isHealthy(node.name()));
  }

  @Test
  @InLongRuns
  void runtimeHasEveryModuleThatTheJarRefersTo() throws IOException {
    Set<String> present =
        engine
            .output(
                "run",
                "--rm",
                engine.image(),
                "/opt/gofka/java/bin/java",
                "-Xmx32m",
                "--list-modules")
            .lines()
            .map(line -> line.split("@", 2)[0])
            .collect(Collectors.toSet());
    Map<String, String> missing = modulesOfTheJar();
    assertTrue(missing.containsKey("java.net.http"), missing::toString);
    missing.keySet().removeAll(present);
    assertEquals(Map.of(), missing, "Add these modules to docker/java-modules");
    assertTrue(
        present.containsAll(
            List.of(
                "java.security.jgss",
                "java.security.sasl",
                "jdk.naming.dns",
                "jdk.security.auth",
                "jdk.security.jgss")),
        "Kerberos needs its modules");
  }

  /** Each module of the JDK with a class that refers to it. jdeps takes a minute for that. */
  private static Map<String, String> modulesOfTheJar() throws IOException {
    Map<String, String> byPackage = new HashMap<>();
    ModuleFinder.ofSystem()
        .findAll()
        .forEach(
            module ->
                module
                    .descriptor()
                    .packages()
                    .forEach(
                        it -> byPackage.put(it.replace('.', '/'), module.descriptor().name())));
    Pattern reference =
        Pattern.compile(
            "(?<![a-z/])((?:java|jdk|sun|com/sun|org/(?:w3c|xml|ietf))[a-z0-9/]*)/[A-Z]");
    Map<String, String> modules = new TreeMap<>();
    try (ZipFile jar = new ZipFile(GofkaProcess.jar().toFile())) {
      for (ZipEntry entry : jar.stream().filter(it -> it.getName().endsWith(".class")).toList()) {
        try (InputStream in = jar.getInputStream(entry)) {
          Matcher found = reference.matcher(new String(in.readAllBytes(), ISO_8859_1));
          while (found.find()) {
            if (byPackage.containsKey(found.group(1))) {
              modules.putIfAbsent(byPackage.get(found.group(1)), entry.getName());
            }
          }
        }
      }
    }
    return modules;
  }

  @Test
  @InLongRuns
  void jarHasTheNativeLibrariesForArm64() throws IOException {
    Path folder = TestFolders.create("arm64");
    String jar = GofkaProcess.jar().toString();
    engine.outputOnHost("docker/unpack-libraries '%s' aarch64 '%s'".formatted(jar, folder));
    try (Stream<Path> libraries = Files.list(folder)) {
      List<Byte> processors = new ArrayList<>();
      for (Path library : libraries.toList()) {
        processors.add(Files.readAllBytes(library)[ELF_PROCESSOR_OFFSET]);
      }
      assertEquals(Collections.nCopies(5, ELF_ARM64), processors);
    }
  }

  @InLongRuns
  @Test
  void imageIsBuiltFromTheSources() throws IOException {
    Container node = node(engine.imageFromSources());
    usesEveryCodec(node);
    assertEquals(TERMINATED, node.stop(), node::log);
  }
}
