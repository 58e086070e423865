package io.gofka.system.kubernetes;

import static io.gofka.platform.config.BrokerNetworkKeys.ADVERTISED_LISTENERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.gofka.node.config.DiscoverySettings;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.platform.config.Listener;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The manifests fit together, and every pod gets settings that a node accepts. */
@Needs(Need.KUBECTL)
class ManifestsTest {
  private static final Path IMAGE_DEFAULTS = Path.of("docker/gofka.yaml");

  static NodeConfig config(Pod pod) {
    return NodeConfigReader.read(Optional.of(IMAGE_DEFAULTS), pod.environment());
  }

  @ParameterizedTest
  @ValueSource(strings = {"base", "single-node", "separate-roles"})
  void nodesAcceptTheirSettingsAndFindEachOther(String folder) {
    check(Manifests.of(Manifests.FOLDER.resolve(folder)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"external-node-port", "external-load-balancer"})
  void clientsOutsideAreToldAnAddressOfTheirOwn(String component) {
    Manifests manifests = Manifests.with(component);
    check(manifests);
    Set<String> told = new HashSet<>();
    for (Pod pod : manifests.pods()) {
      Listener external = advertised(pod, "EXTERNAL");
      told.add(external.host() + ":" + external.port());
      Service own =
          manifests.all(Service.class).stream()
              .filter(service -> service.getMetadata().getName().equals(pod.name()))
              .findFirst()
              .orElseThrow();
      ServicePort port = own.getSpec().getPorts().get(0);
      assertTrue(selects(own, pod));
      assertEquals(
          external.port(), port.getNodePort() == null ? port.getPort() : port.getNodePort());
    }
    assertEquals(3, told.size(), () -> "" + told);
  }

  @Test
  void nodesThatFindEachOtherNeedNoListOfControllers() {
    Manifests manifests = Manifests.with("discovery");
    check(manifests);
    for (Pod pod : manifests.pods()) {
      DiscoverySettings discovery = config(pod).server().discovery().orElseThrow();
      assertEquals(3, discovery.controllers());
      assertEquals(Set.of(pod.name()), config(pod).server().peers().keySet());
    }
  }

  @ParameterizedTest
  @CsvSource({"base, external-node-port", "separate-roles, discovery"})
  void onlyNodesReachThePortsForNodes(String base, String component) {
    Manifests manifests = Manifests.with(base, component);
    assertEquals(1, manifests.all(NetworkPolicy.class).size(), "policies add up");
    NetworkPolicySpec policy = manifests.all(NetworkPolicy.class).get(0).getSpec();
    assertEquals(2, policy.getIngress().size());
    NetworkPolicyIngressRule nodes = policy.getIngress().get(0);
    assertEquals(List.of(), nodes.getPorts(), "all ports");
    assertEquals(policy.getPodSelector(), nodes.getFrom().get(0).getPodSelector());
    NetworkPolicyIngressRule everybody = policy.getIngress().get(1);
    assertEquals(List.of(), everybody.getFrom());
    for (Pod pod : manifests.pods()) {
      String name = pod.labels().get("app.kubernetes.io/name");
      assertTrue(
          policy.getPodSelector().getMatchExpressions().get(0).getValues().contains(name), name);
      for (ContainerPort port : pod.container().getPorts()) {
        boolean forClients = !Set.of("nodes", "discovery").contains(port.getName());
        assertEquals(forClients, opensByName(everybody, port.getName()), port::getName);
        assertEquals(forClients, opensByNumber(everybody, port.getContainerPort()), port::getName);
      }
      assertFalse(opensByNumber(everybody, config(pod).server().port()));
    }
  }

  private static boolean opensByName(NetworkPolicyIngressRule rule, String name) {
    return rule.getPorts().stream().anyMatch(port -> name.equals(port.getPort().getStrVal()));
  }

  private static boolean opensByNumber(NetworkPolicyIngressRule rule, int number) {
    return rule.getPorts().stream()
        .filter(range -> range.getPort().getIntVal() != null)
        .anyMatch(range -> range.getPort().getIntVal() <= number && number <= range.getEndPort());
  }

  @Test
  void loadBalancersAreInternal() {
    List<Service> balancers =
        Manifests.with("external-load-balancer").all(Service.class).stream()
            .filter(service -> "LoadBalancer".equals(service.getSpec().getType()))
            .toList();
    assertEquals(3, balancers.size());
    for (Service service : balancers) {
      assertEquals(
          "Internal",
          service.getMetadata().getAnnotations().get("networking.gke.io/load-balancer-type"));
      assertEquals(
          List.of("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"),
          service.getSpec().getLoadBalancerSourceRanges());
    }
  }

  @Test
  void onlyBrokersGetTheKeysOfTheBucket() {
    for (Pod pod : Manifests.with("separate-roles", "bucket-keys").pods()) {
      assertEquals(
          config(pod).server().isBroker() ? "value-of-gofka-bucket-secret-access-key" : null,
          pod.environment().get("AWS_SECRET_ACCESS_KEY"));
    }
  }

  @Test
  void brokersAndControllersGetTheSameSecret() {
    Manifests manifests = Manifests.with("separate-roles", "cluster-secret");
    check(manifests);
    for (Pod pod : manifests.pods()) {
      assertTrue(config(pod).server().secret().required(), pod::name);
      assertEquals("value-of-gofka-cluster-secret", pod.environment().get("SERVER_CLUSTER_SECRET"));
    }
  }

  @Test
  void exampleInTheManualWorks() throws IOException {
    String page = Files.readString(Path.of("docs/kubernetes.md"));
    String example = page.substring(page.indexOf("apiVersion: kustomize"));
    Path folder = TestFolders.create("kustomize");
    Files.writeString(
        folder.resolve("kustomization.yaml"),
        example
            .substring(0, example.indexOf("```"))
            .replace("../gofka/k8s", folder.relativize(Manifests.FOLDER).toString()));
    Manifests manifests = Manifests.of(folder);
    Pod pod = manifests.pods().get(0);
    assertEquals("YOUR-REGISTRY/gofka:" + version(), pod.container().getImage());
    assertEquals("24", pod.environment().get("KAFKA_LOG_RETENTION_HOURS"));
    assertEquals(3, config(pod).server().peers().size());
    assertTrue(
        manifests.all(Service.class).stream()
            .allMatch(service -> service.getMetadata().getNamespace().equals(Pod.NAMESPACE)));
  }

  private static Listener advertised(Pod pod, String name) {
    return config(pod).kafka().find(ADVERTISED_LISTENERS).orElseThrow().stream()
        .filter(listener -> listener.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static void check(Manifests manifests) {
    List<Pod> pods = manifests.pods();
    Set<String> controllers =
        pods.stream()
            .filter(pod -> config(pod).server().isController())
            .map(Pod::name)
            .collect(Collectors.toSet());
    Map<Integer, String> names = new HashMap<>();
    for (Pod pod : pods) {
      NodeConfig config = config(pod);
      assertEquals(List.of(), config.notes(), pod::name);
      assertEquals(pod.name(), config.server().nodeId());
      names.put(config.server().id().getAsInt(), pod.name());
      assertTrue(config.opensNodePort());
      if (config.server().discovery().isEmpty()) {
        assertEquals(controllers, config.server().peers().keySet());
      }
      String service = pod.set().getSpec().getServiceName();
      assertEquals(pod.name() + "." + service, config.server().address());
      assertEquals(
          pod.name() + "." + service + "." + Pod.NAMESPACE + ".svc",
          advertised(pod, config.server().isBroker() ? "PLAINTEXT" : "CONTROLLER").host());
      assertEquals("gofka:" + version(), pod.container().getImage());
      Set<String> mounts =
          pod.container().getVolumeMounts().stream()
              .map(mount -> mount.getMountPath())
              .collect(Collectors.toSet());
      assertTrue(mounts.contains(config.server().dataDir().toString()), () -> "" + mounts);
    }
    assertEquals(pods.size(), names.size(), () -> "same ids: " + names);
    for (Service service : manifests.all(Service.class)) {
      List<Pod> selected = pods.stream().filter(pod -> selects(service, pod)).toList();
      assertTrue(!selected.isEmpty(), () -> service.getMetadata().getName() + " selects nothing");
      for (ServicePort port : service.getSpec().getPorts()) {
        selected.forEach(pod -> port(pod, port.getTargetPort().getStrVal()));
      }
    }
    for (Pod pod : pods) {
      long budgets =
          manifests.all(PodDisruptionBudget.class).stream()
              .map(budget -> budget.getSpec().getSelector().getMatchLabels().entrySet())
              .filter(pod.labels().entrySet()::containsAll)
              .count();
      assertEquals(1, budgets, pod::name);
    }
  }

  static boolean selects(Service service, Pod pod) {
    return pod.labels().entrySet().containsAll(service.getSpec().getSelector().entrySet());
  }

  private static ContainerPort port(Pod pod, String name) {
    return pod.container().getPorts().stream()
        .filter(port -> port.getName().equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError(pod.name() + " has no port " + name));
  }

  static String version() {
    try {
      return Files.readString(Path.of("pom.xml")).split("<version>", 2)[1].split("<", 2)[0];
    } catch (IOException cause) {
      throw new AssertionError(cause);
    }
  }

  @Test
  void fieldsThatKubernetesDoesNotKnowAreRefused() throws IOException {
    Path folder = TestFolders.create("kustomize");
    Files.writeString(folder.resolve("kustomization.yaml"), "resources: [service.yaml]\n");
    Files.writeString(
        folder.resolve("service.yaml"),
        "{apiVersion: v1, kind: Service, metadata: {name: x}, spec: {publishNotReady: true}}\n");
    var refused = assertThrows(UncheckedIOException.class, () -> Manifests.of(folder));
    assertTrue(refused.getMessage().contains("publishNotReady"), refused::getMessage);
  }
}
