package io.gofka.system;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.kubernetes.Manifests;
import io.gofka.system.kubernetes.Pod;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.NameServer;
import io.gofka.system.process.NetworkNamespaces;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The pods of {@code k8s/}, each on a host of its own, with the names, ports and environment of its
 * manifest, as an ordinary user whose root file system is read-only.
 */
@Needs({Need.KUBECTL, Need.NETWORK_NAMESPACES})
class KubernetesHostsIT {
  private static final String ZONE = Pod.NAMESPACE + ".svc.cluster.local";

  /** One more than there are pods at most. */
  private static final int HOSTS = 7;

  /** Columns of what the command line says of a partition, behind its indentation. */
  private static final int REPLICAS = 3;

  private static final int IN_SYNC = 4;

  private final Path folder = TestFolders.create("hosts");
  private final Map<Pod, Integer> hostOf = new HashMap<>();
  private final Map<Pod, ForkedProcess> containers = new HashMap<>();
  private final HttpClient http = HttpClient.newHttpClient();
  private NetworkNamespaces network;
  private ForkedProcess nameServer;

  @BeforeEach
  void createNetwork() throws IOException {
    network = NetworkNamespaces.create(HOSTS);
    Files.writeString(folder.resolve("names"), "");
    Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
    Files.writeString(
        folder.resolve("resolv.conf"),
        "search %s svc.cluster.local cluster.local\nnameserver %s\noptions ndots:5\n"
            .formatted(ZONE, network.address(HOSTS)));
    List<String> names =
        List.of(folder.resolve("names").toString(), network.address(HOSTS), "127.0.0.9");
    nameServer =
        ForkedProcess.start(
            network.on(HOSTS, Java.onTestClassPath("64m", NameServer.class.getName(), names)));
  }

  @AfterEach
  void close() {
    containers.values().forEach(ForkedProcess::close);
    if (network != null) {
      nameServer.close();
      network.close();
    }
  }

  /** A command in a container, as {@code kubectl exec} runs it. */
  private ForkedProcess run(Pod pod, String heap, String... arguments) {
    List<String> options =
        new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-jar", "/var/lib/gofka.jar"));
    options.addAll(List.of(arguments));
    var security = pod.set().getSpec().getTemplate().getSpec().getSecurityContext();
    assertTrue(pod.container().getSecurityContext().getReadOnlyRootFilesystem());
    String container =
        """
        mount --bind %1$s/hosts /etc/hosts && mount --bind %1$s/resolv.conf /etc/resolv.conf &&
        mount -t tmpfs tmpfs /var/lib && mkdir /var/lib/gofka &&
        touch /var/lib/gofka.jar && mount --bind %6$s /var/lib/gofka.jar &&
        mount --bind %2$s /var/lib/gofka && mount -t tmpfs tmpfs /tmp &&
        mount -o remount,ro,bind / && cd / &&
        exec setpriv --reuid %3$d --regid %4$d --groups %5$d --no-new-privs "$@"
        """
            .formatted(
                folder,
                volume(pod),
                security.getRunAsUser(),
                security.getRunAsGroup(),
                security.getFsGroup(),
                GofkaProcess.jar());
    List<String> inside = new ArrayList<>(List.of("sh", "-c", container, "sh"));
    inside.addAll(Java.command(heap, options));
    return ForkedProcess.start(network.on(hostOf.get(pod), inside), pod.environment(), null);
  }

  /** A new file system belongs to root, but Kubernetes lets the pod's group write. */
  private Path volume(Pod pod) {
    Path volume = folder.resolve(pod.name());
    try {
      if (!Files.exists(volume)) {
        Files.createDirectories(volume.resolve("lost+found"));
        Files.setPosixFilePermissions(
            volume.resolve("lost+found"), PosixFilePermissions.fromString("rwx------"));
        Files.setPosixFilePermissions(volume, PosixFilePermissions.fromString("rwxrwxr-x"));
        long group = pod.set().getSpec().getTemplate().getSpec().getSecurityContext().getFsGroup();
        Files.setAttribute(volume, "unix:gid", (int) group);
      }
      return volume;
    } catch (IOException cause) {
      throw new AssertionError(cause);
    }
  }

  private void place(Pod pod, int host) throws IOException {
    hostOf.put(pod, host);
    Files.writeString(
        folder.resolve("names"),
        hostOf.entrySet().stream()
            .map(
                each ->
                    "%1$s %2$s.%3$s.%4$s\n%1$s %3$s.%4$s\n"
                        .formatted(
                            network.address(each.getValue()),
                            each.getKey().name(),
                            each.getKey().set().getSpec().getServiceName(),
                            ZONE))
            .collect(Collectors.joining()));
    containers.put(pod, run(pod, "256m", "server"));
  }

  private int status(Pod pod, String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://" + network.address(hostOf.get(pod)) + ":8080" + path);
    try {
      HttpRequest request = HttpRequest.newBuilder(uri).timeout(LIMIT).build();
      return http.send(request, BodyHandlers.ofString()).statusCode();
    } catch (ConnectException notYet) {
      return 0;
    }
  }

  private void awaitReady(Pod pod) {
    Await.until(
        () -> pod.name() + " is ready:\n" + containers.get(pod).out() + containers.get(pod).err(),
        () -> status(pod, "/health/ready") == 200);
  }

  private String gofka(Pod pod, String... arguments) {
    try (ForkedProcess command = run(pod, "64m", arguments)) {
      ForkedProcess.Result result = command.await(LIMIT);
      assertEquals(0, result.exitCode(), result::all);
      return result.out();
    }
  }

  @Test
  void podsFindEachOtherByNameAlsoOnAnotherMachine() throws Exception {
    findEachOther(Manifests.with("cluster-secret").pods());
  }

  @Test
  @InLongRuns
  void podsFindEachOtherWithoutAListOfControllers() throws Exception {
    findEachOther(Manifests.with("discovery").pods());
  }

  @Test
  @InLongRuns
  void controllersAndBrokersInPodsOfTheirOwnFindEachOther() throws Exception {
    findEachOther(Manifests.of(Manifests.FOLDER.resolve("separate-roles")).pods());
  }

  private void findEachOther(List<Pod> pods) throws Exception {
    for (Pod pod : pods) {
      place(pod, hostOf.size() + 1);
    }
    pods.forEach(this::awaitReady);
    gofka(pods.get(0), "topics", "create", "orders");
    String topic = gofka(pods.get(1), "topics", "orders");
    String[] partition = topic.lines().reduce((first, last) -> last).orElseThrow().split(" +");
    assertEquals(Set.of("0", "1", "2"), Set.of(partition[REPLICAS].split(",")), topic);
    assertEquals(Set.of("0", "1", "2"), Set.of(partition[IN_SYNC].split(",")), topic);

    int free = HOSTS;
    for (Pod moved : pods.stream().filter(pod -> pod.ordinal() == 2).toList()) {
      assertEquals(200, status(moved, "/health/before-stop?seconds=60"));
      containers.get(moved).terminate();
      assertEquals(143, containers.get(moved).await(LIMIT).exitCode());
      String log = containers.get(moved).out();
      assertTrue(
          log.contains("This node may stop now"), "it takes its permit at the signal: " + log);
      int left = hostOf.get(moved);
      place(moved, free);
      free = left;
      awaitReady(moved);
      String brokers = gofka(pods.get(2), "brokers", "--wait", "60"); // No controller answers that.
      assertTrue(brokers.contains("gofka-2.gofka-nodes.orders.svc:9092"), brokers);
    }
  }
}
