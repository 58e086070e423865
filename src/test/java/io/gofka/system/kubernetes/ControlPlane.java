package io.gofka.system.kubernetes;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Kubernetes' own API server and controllers, with etcd. It checks permissions, and its namespace
 * "orders" admits only pods of the security level "restricted".
 */
public final class ControlPlane implements AutoCloseable {
  private static final String CONTROLLERS =
      "statefulset,job,serviceaccount,root-ca-cert-publisher,garbagecollector";

  /** Has the files ca.crt and token, for a client with all rights. */
  final Path folder = TestFolders.create("control-plane");

  private final Path kubeconfig = folder.resolve("kubeconfig");
  private final Deque<ForkedProcess> processes = new ArrayDeque<>();
  private final UnaryOperator<List<String>> onHost;
  private final String address;
  private final int port = Ports.free();

  /**
   * @param onHost makes the command line that runs a command where that address is
   */
  ControlPlane(UnaryOperator<List<String>> onHost, String address) {
    this.onHost = onHost;
    this.address = address;
  }

  String url() {
    return "https://" + address + ":" + port;
  }

  void start() throws IOException {
    writeKeys();
    String etcd = "http://127.0.0.1:" + Ports.free();
    String peer = "http://127.0.0.1:" + Ports.free();
    run(
        "etcd",
        "--data-dir=" + folder.resolve("etcd"),
        "--listen-client-urls=" + etcd,
        "--advertise-client-urls=" + etcd,
        "--listen-peer-urls=" + peer,
        "--initial-advertise-peer-urls=" + peer,
        "--initial-cluster=default=" + peer);
    ForkedProcess server =
        run(
            "kube-apiserver",
            "--etcd-servers=" + etcd,
            "--bind-address=" + address,
            "--advertise-address=" + address,
            "--secure-port=" + port,
            "--endpoint-reconciler-type=none",
            "--service-cluster-ip-range=10.97.0.0/24",
            "--tls-cert-file=" + folder.resolve("server.crt"),
            "--tls-private-key-file=" + folder.resolve("server.key"),
            "--token-auth-file=" + folder.resolve("tokens"),
            "--authorization-mode=RBAC",
            "--service-account-issuer=" + url(),
            "--service-account-key-file=" + folder.resolve("server.crt"),
            "--service-account-signing-key-file=" + folder.resolve("server.key"));
    Await.slowlyUntil(
        () -> "the API server is ready:\n" + server.out(),
        () -> tryKubectl("get", "--raw=/readyz").exitCode() == 0);
    run(
        "kube-controller-manager",
        "--kubeconfig=" + kubeconfig,
        "--controllers=" + CONTROLLERS,
        "--root-ca-file=" + folder.resolve("ca.crt"),
        "--leader-elect=false",
        "--secure-port=0");
    apply(
        """
        apiVersion: v1
        kind: Namespace
        metadata:
          name: %s
          labels:
            pod-security.kubernetes.io/enforce: restricted
            pod-security.kubernetes.io/warn: restricted
        """
            .formatted(Pod.NAMESPACE));
    Await.slowlyUntil(
        () -> "the controllers run",
        () -> tryKubectl("get", "serviceaccount/default", "cm/kube-root-ca.crt").exitCode() == 0);
  }

  private void writeKeys() throws IOException {
    Instant from = Instant.now().minus(Duration.ofDays(1));
    Instant until = from.plus(Duration.ofDays(3));
    var authority = new CertificateAuthority("CN=kubernetes-ca", from, until);
    Identity server = authority.issue("CN=kubernetes", List.of(address), from, until);
    String token = UUID.randomUUID().toString();
    Files.writeString(folder.resolve("ca.crt"), authority.identity().chainPem());
    Files.writeString(folder.resolve("server.crt"), server.chainPem());
    Files.writeString(folder.resolve("server.key"), server.keyPem());
    Files.writeString(folder.resolve("token"), token);
    Files.writeString(folder.resolve("tokens"), token + ",tester,tester,system:masters\n");
    Files.writeString(
        kubeconfig,
        """
        apiVersion: v1
        kind: Config
        current-context: test
        clusters: [{name: test, cluster: {server: "%s", certificate-authority: ca.crt}}]
        users: [{name: test, user: {token: %s}}]
        contexts: [{name: test, context: {cluster: test, user: test, namespace: %s}}]
        """
            .formatted(url(), token, Pod.NAMESPACE));
  }

  private ForkedProcess run(String... command) {
    Path log = folder.resolve(command[0] + ".log");
    processes.push(ForkedProcess.logging(onHost.apply(List.of(command)), Map.of(), log));
    return processes.peek();
  }

  public ForkedProcess.Result tryKubectl(String... words) {
    List<String> command = new ArrayList<>(List.of("kubectl", "--kubeconfig=" + kubeconfig));
    command.add("--cache-dir=" + folder.resolve("cache"));
    command.addAll(List.of(words));
    return ForkedProcess.run(onHost.apply(command), LIMIT);
  }

  public String kubectl(String... words) {
    return succeeded(tryKubectl(words));
  }

  /** A field of an object, or of all objects of a kind, such as {@code .spec.replicas}. */
  public String field(String object, String path) {
    return kubectl("get", object, "--output=jsonpath={" + path + "}");
  }

  public ForkedProcess.Result tryApply(String yaml) {
    return tryKubectl("apply", "--validate=strict", "--filename=" + Chart.file(yaml));
  }

  public void apply(String yaml) {
    succeeded(tryApply(yaml));
  }

  /** Starts a command of Helm in the namespace. */
  ForkedProcess startHelm(List<String> words) {
    return ForkedProcess.start(onHost.apply(Chart.helm(kubeconfig, words)));
  }

  ForkedProcess.Result tryHelm(String... words) {
    try (ForkedProcess helm = startHelm(List.of(words))) {
      return helm.await(LONG_LIMIT);
    }
  }

  String helm(String... words) {
    return succeeded(tryHelm(words));
  }

  private static String succeeded(ForkedProcess.Result result) {
    assertEquals(0, result.exitCode(), result::all);
    return result.out().strip();
  }

  @Override
  public void close() {
    processes.forEach(ForkedProcess::killWithChildren);
    TestFolders.delete(folder.resolve("etcd"));
  }
}
