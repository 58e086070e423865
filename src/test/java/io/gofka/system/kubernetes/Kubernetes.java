package io.gofka.system.kubernetes;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import io.gofka.system.docker.ContainerEngine;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.TestFolders;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A {@link ControlPlane} whose pods run, by a {@link Kubelet} and podman. All of it is in podman's
 * namespaces, so the machine gets no address or bridge. The nodes 0 to 2 are in the zones zone-0 to
 * zone-2, and node 3 has no zone.
 */
public final class Kubernetes implements AutoCloseable {
  private static final String API_SERVER = "10.96.0.1";

  /** Enough for the restart of all pods. */
  private static final Duration ROLLOUT = LIMIT.multipliedBy(3);

  private final Path folder = TestFolders.create("kubernetes");
  private final ContainerEngine engine = ContainerEngine.startPodman();
  private final ControlPlane api = new ControlPlane(engine::onHost, API_SERVER);
  private ForkedProcess kubelet;

  public Kubernetes() throws IOException {}

  public void start() throws IOException {
    String image = engine.image();
    for (String address : List.of(API_SERVER, Kubelet.NAME_SERVER)) {
      engine.outputOnHost(Map.of(), List.of("ip", "address", "add", address, "dev", "lo"));
    }
    engine.output("network", "create", "--disable-dns", "--subnet=10.244.0.0/24", "pods");
    api.start();
    StringBuilder nodes = new StringBuilder();
    for (int node = 0; node < Kubelet.NODES; node++) {
      String zone = node == Kubelet.NODES - 1 ? "" : "topology.kubernetes.io/zone: zone-" + node;
      nodes.append(
          "---\napiVersion: v1\nkind: Node\nmetadata: {name: node-%d, labels: {%s}}\n"
              .formatted(node, zone));
    }
    api.apply(nodes.toString());
    Files.createDirectories(folder.resolve("logs"));
    Files.writeString(folder.resolve("events"), "");
    kubelet = startOnHost(Kubelet.class, List.of(api.url(), "" + api.folder, "" + folder, image));
  }

  public ControlPlane api() {
    return api;
  }

  /** Starts a program of the tests that reaches the pods, also by their names. */
  public ForkedProcess startOnHost(Class<?> main, List<String> arguments) {
    String classPath = Java.testClassPath() + File.pathSeparator + "target/classes";
    List<String> command = Java.onClassPath(classPath, "192m", main.getName(), arguments);
    command.addAll(
        1,
        List.of(
            "-Djdk.net.hosts.file=" + folder.resolve("names"),
            "-Dsun.net.inetaddr.ttl=0",
            "-Dsun.net.inetaddr.negative.ttl=0"));
    return engine.startOnHost(command, Map.of(), null);
  }

  /** Creates the Secret kafka-tls with a certificate for these names. Returns the CA's file. */
  public String createCertificate(String... hosts) {
    Instant from = Instant.now().minus(Duration.ofDays(1));
    Instant until = from.plus(Duration.ofDays(90));
    var authority = new CertificateAuthority("CN=kafka-ca", from, until);
    Identity nodes = authority.issue("CN=kafka", List.of(hosts), from, until);
    String ca = Chart.file(authority.identity().chainPem());
    api.kubectl(
        "create",
        "secret",
        "generic",
        "kafka-tls",
        "--from-file=ca.crt=" + ca,
        "--from-file=tls.crt=" + Chart.file(nodes.chainPem()),
        "--from-file=tls.key=" + Chart.file(nodes.keyPem()));
    return ca;
  }

  /** Runs Helm with its hooks. A node that ends by itself fails the test at once. */
  public ForkedProcess.Result tryHelm(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.add("--timeout=" + ROLLOUT.toSeconds() + "s");
    try (ForkedProcess helm = api.startHelm(all)) {
      Await.until(this::state, LONG_LIMIT, () -> isHealthy() && !helm.isAlive());
      return helm.await(LIMIT);
    }
  }

  public void helm(String... words) {
    ForkedProcess.Result result = tryHelm(words);
    assertEquals(0, result.exitCode(), () -> result.all() + state());
  }

  /** The arguments of Helm that install or upgrade a release with exactly these values. */
  public static String[] upgrade(String release, String values) {
    return new String[] {"upgrade", "--install", release, Chart.FOLDER, "-f", Chart.file(values)};
  }

  /** Waits until a StatefulSet has exactly this many pods, all up to date and ready. */
  public void awaitRollout(String set, int pods) {
    String fields =
        ".metadata.generation} {.status.observedGeneration} {.status.replicas} {.status.updatedReplicas} {.status.readyReplicas";
    Await.until(
        this::state,
        ROLLOUT,
        () -> {
          Kubelet.pause();
          return isHealthy()
              && api.field("statefulset/" + set, fields).matches("(\\d+) \\1( " + pods + "){3}");
        });
  }

  public void awaitJob(String name) {
    Await.until(
        this::state,
        ROLLOUT,
        () -> {
          Kubelet.pause();
          return isHealthy() && api.field("job/" + name, ".status.succeeded").equals("1");
        });
  }

  /** Waits until the events have this line so many times. */
  public void awaitEvent(String line, int times) {
    Await.until(
        () -> line + state(),
        ROLLOUT,
        () -> isHealthy() && events().stream().filter(line::equals).count() >= times);
  }

  private boolean isHealthy() {
    if (!kubelet.isAlive() || events().stream().anyMatch(line -> line.contains(" restarts "))) {
      throw new AssertionError("A container or the kubelet has ended." + state());
    }
    return true;
  }

  /** As {@code kubectl exec}: a line of bash in the container of a pod. */
  public ForkedProcess.Result tryExec(String pod, String line) {
    return engine.call("exec", pod, "bash", "-c", "set -eo pipefail; " + line);
  }

  public String exec(String pod, String line) {
    ForkedProcess.Result result = tryExec(pod, line);
    assertEquals(0, result.exitCode(), () -> line + ": " + result.all());
    return result.out().strip();
  }

  /** Lines such as "gofka-0 is ready", in their order. */
  public List<String> events() {
    return read(folder.resolve("events")).lines().toList();
  }

  /** What all pods of that name, or of that Job, have written. */
  public String log(String name) {
    return read(folder.resolve("logs/" + name + ".log"));
  }

  /** Empties a claim, as if it was deleted and made again. */
  public void wipeClaim(String name) {
    TestFolders.delete(folder.resolve("claims/" + name));
  }

  private String state() {
    try (Stream<Path> logs = Files.list(folder.resolve("logs"))) {
      String ends =
          logs.sorted()
              .map(file -> "== " + file + "\n" + end(read(file)))
              .collect(Collectors.joining());
      return "\n" + kubelet.out() + kubelet.err() + events() + "\n" + ends;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static String end(String log) {
    return log.substring(Math.max(0, log.length() - 1_500));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public void close() {
    try (engine;
        api) {
      if (kubelet != null) {
        kubelet.killWithChildren();
      }
    }
    TestFolders.delete(folder.resolve("claims"));
  }
}
