package io.gofka.system.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kubernetes' own API server takes the chart, with strict validation and the security level
 * "restricted". All releases stay in one namespace. No pod runs, so Helm leaves the hooks out.
 */
@Needs({Need.KUBERNETES, Need.HELM})
@InLongRuns
class ChartInstallIT {
  /**
   * Kubernetes chooses node ports above this port. The releases share a cluster, so their fixed
   * node ports must not be above it.
   */
  private static final int LAST_RESERVED_NODE_PORT = 30085;

  private static ControlPlane api;

  /** Only makes a kind known. It doesn't check the fields of its objects. */
  private static String definition(String group, String kind) {
    return """
        ---
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: %3$ss.%1$s}
        spec:
          group: %1$s
          scope: Namespaced
          names: {kind: %2$s, plural: %3$ss}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
        """
        .formatted(group, kind, kind.toLowerCase(Locale.ROOT));
  }

  @BeforeAll
  static void start() throws IOException {
    api = new ControlPlane(UnaryOperator.identity(), "127.0.0.1");
    api.start();
    api.apply(
        definition("cert-manager.io", "Certificate")
            + definition("monitoring.coreos.com", "PodMonitor")
            + definition("monitoring.coreos.com", "PrometheusRule"));
    api.kubectl("wait", "crd", "--all", "--for=condition=Established", "--timeout=100s");
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  private static String[] upgrade(String release, String values) {
    return new String[] {
      "upgrade", "--install", release, Chart.FOLDER, "--no-hooks", "-f", Chart.file(values)
    };
  }

  static Set<String> releases() {
    return Chart.COMBINATIONS.keySet();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void allObjectsAreValidAndAllPodsAdmitted(String release) {
    String values = Chart.COMBINATIONS.get(release);
    // This has the hooks and the test, too. A Job whose pods would be refused gives a warning.
    api.kubectl(
        "create",
        "--dry-run=server",
        "--validate=strict",
        "--warnings-as-errors",
        "--filename=" + Chart.file(Chart.text(release, values)));

    api.helm(upgrade(release, values));

    List<String> pods =
        Manifests.ofChart(release, values).pods().stream()
            .map(pod -> "pod/" + pod.name())
            .sorted()
            .toList();
    Supplier<List<String>> made =
        () ->
            api.kubectl(
                    "get", "pods", "-o=name", "--selector=app.kubernetes.io/instance=" + release)
                .lines()
                .sorted()
                .toList();
    Await.slowlyUntil(() -> pods + " are made, not " + made.get(), () -> made.get().equals(pods));
  }

  @Test
  void sameValuesFitTwiceIntoANamespace() {
    String values = Chart.SECURED + "external: {type: NodePort, domain: kafka.example.com}";
    api.helm(upgrade("blue", values));
    api.helm(upgrade("green", values));

    int blue = Integer.parseInt(api.field("service/blue-gofka-0", ".spec.ports[0].nodePort"));
    int green = Integer.parseInt(api.field("service/green-gofka-0", ".spec.ports[0].nodePort"));
    assertNotEquals(blue, green);
    assertTrue(Math.min(blue, green) > LAST_RESERVED_NODE_PORT, blue + ", " + green);
  }

  private static void assertRefused(String reason, ForkedProcess.Result result) {
    assertNotEquals(0, result.exitCode(), result::all);
    assertTrue(result.all().contains(reason), result::all);
  }

  /** Controllers on empty claims would form a new cluster. */
  @Test
  void reinstallWithOtherControllersStartsNoNode() {
    String one = "{brokers: {count: 1}, controllers: {count: 1}}";
    api.helm(upgrade("again", one));
    api.helm("uninstall", "again");

    for (String other : List.of("{}", "controllers: {count: 1, separate: true}")) {
      assertRefused("again-gofka-quorum", api.tryHelm(upgrade("again", other)));
      // Helm and kubectl go on after an object that is refused.
      String kept = api.field("configmap/again-gofka-quorum", ".data");
      for (Pod pod : Manifests.ofChart("again", other).pods()) {
        var needed =
            pod.container().getEnv().stream()
                .filter(it -> it.getValueFrom() != null)
                .map(it -> it.getValueFrom().getConfigMapKeyRef())
                .filter(Objects::nonNull)
                .findAny()
                .orElseThrow();
        assertEquals("again-gofka-quorum", needed.getName());
        assertFalse(kept.contains(needed.getKey()), kept);
      }
      api.helm("uninstall", "again");
    }
    api.helm(upgrade("again", one));
  }

  private static ForkedProcess.Result apply(String values) {
    return api.tryApply(Chart.text("guarded", values, "--show-only=templates/nodes.yaml"));
  }

  private static ForkedProcess.Result scale(int replicas) {
    return api.tryKubectl("scale", "statefulset/guarded-gofka", "--replicas=" + replicas);
  }

  private static ForkedProcess.Result patch(String set, int replicas) {
    return api.tryKubectl("patch", set, "-p", "spec: {replicas: " + replicas + "}");
  }

  private static void setReady(String name, int pod, boolean isReady) {
    String status = "{'status':{'phase':'Running','conditions':[{'type':'Ready','status':'%s'}]}}";
    String patch = "--patch=" + status.formatted(isReady ? "True" : "False").replace('\'', '"');
    Await.slowlyUntil(
        () -> "pod " + pod + " exists",
        () ->
            api.tryKubectl("patch", "pod/" + name + "-" + pod, "--subresource=status", patch)
                    .exitCode()
                == 0);
  }

  private static void awaitReady(String set, int pods) {
    Await.slowlyUntil(
        () -> pods + " pods are ready",
        () -> api.field(set, ".status.readyReplicas").equals("" + pods));
  }

  @Test
  void guardRefusesWhatBypassesTheHooks() {
    String set = "statefulset/guarded-gofka";
    api.apply(Chart.text("guarded", "brokers: {count: 5}", "--no-hooks"));
    // The API server takes a moment to notice a policy.
    int[] replicas = {5};
    Await.slowlyUntil(() -> "the policy is in force", () -> scale(++replicas[0]).exitCode() != 0);
    assertEquals(0, scale(0).exitCode());
    // kubectl goes on after the StatefulSet, so all other objects get the lower count.
    assertRefused(
        "Start all 5 pods",
        api.tryApply(Chart.text("guarded", "brokers: {count: 3}", "--no-hooks")));
    assertRefused("kubectl patch", scale(3));
    assertRefused("kubectl patch", scale(5));
    assertRefused("Start all 5 pods", patch(set, 3));
    assertRefused("Change brokers.count", patch(set, 6));
    assertEquals(0, patch(set, 5).exitCode());

    assertRefused("Change brokers.count", scale(1));
    assertRefused("are not removed yet", apply("brokers: {count: 4}"));
    assertRefused("can't change", apply("{brokers: {count: 5}, controllers: {count: 5}}"));
    assertRefused("can't change", apply("{brokers: {count: 5}, tls: {secret: a}}"));
    api.kubectl("patch", set, "--dry-run=server", "--patch={\"spec\":{\"replicas\":4}}");
    assertEquals("5", api.field(set, ".spec.replicas"));

    api.kubectl(
        "annotate", set, "gofka.io/allowed-replicas=4@" + api.field(set, ".metadata.generation"));
    assertRefused("are not removed yet", apply("brokers: {count: 3}"));
    // A removed broker that has registered again is ready, and may have replicas.
    for (int pod = 0; pod < 5; pod++) {
      setReady("guarded-gofka", pod, true);
    }
    awaitReady(set, 5);
    assertRefused("are not removed yet", apply("brokers: {count: 4}"));
    setReady("guarded-gofka", 4, false);
    awaitReady(set, 4);
    assertEquals(0, apply("brokers: {count: 4}").exitCode());
    assertEquals(0, apply("brokers: {count: 5}").exitCode());
    assertRefused("are not removed yet", apply("brokers: {count: 4}"));

    String optional = "brokers: {count: 5}\ntls: {secret: a, required: false}\n";
    assertRefused("The controllers and", apply(optional + "controllers: {count: 5}"));
    assertEquals(0, apply(optional).exitCode());
    assertEquals(0, apply("{brokers: {count: 5}, tls: {secret: a}}").exitCode());
    assertRefused("tls.required: false", apply("brokers: {count: 5}"));
  }
}
