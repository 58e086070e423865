package io.gofka.system.kubernetes;

import static io.gofka.platform.config.BrokerClusterKeys.DEFAULT_REPLICATION_FACTOR;
import static io.gofka.platform.config.BrokerClusterKeys.MIN_INSYNC_REPLICAS;
import static io.gofka.platform.config.BrokerNetworkKeys.ADVERTISED_LISTENERS;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.PageClientKeys;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.ForkedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What the chart renders fits together, fits the nodes' settings, and fits the kustomize files. */
@Needs({Need.HELM, Need.KUBECTL})
class ChartTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path folder;

  static Set<String> releases() {
    return Chart.COMBINATIONS.keySet();
  }

  /** With the files that the init container and the ConfigMap would provide. */
  private NodeConfig config(Pod pod) throws IOException {
    Files.writeString(folder.resolve("rack"), "zone-a");
    Files.writeString(folder.resolve("node-port"), "31000");
    String settings =
        pod.set().getSpec().getTemplate().getSpec().getVolumes().stream()
            .filter(volume -> volume.getName().equals("settings"))
            .findAny()
            .orElseThrow()
            .getConfigMap()
            .getName();
    Path file =
        Files.writeString(folder.resolve("gofka.yaml"), pod.configMap(settings).get("gofka.yaml"));
    Map<String, String> environment = new HashMap<>(pod.environment());
    environment.replaceAll((name, value) -> value.replace("/run/gofka", folder.toString()));
    return NodeConfigReader.read(Optional.of(file), environment);
  }

  private static JsonNode only(String kind, List<JsonNode> documents) {
    List<JsonNode> found =
        documents.stream().filter(it -> it.path("kind").asText().equals(kind)).toList();
    assertEquals(1, found.size(), kind);
    return found.get(0);
  }

  @ParameterizedTest
  @MethodSource("releases")
  void lintPassesAndNodesAcceptTheirSettings(String release) throws IOException {
    String values = Chart.COMBINATIONS.get(release);
    ForkedProcess.Result lint =
        Chart.offline("lint", "--strict", Chart.FOLDER, "-f", Chart.file(values));
    assertEquals(0, lint.exitCode(), lint::all);

    Manifests manifests = Manifests.ofChart(release, values);
    Set<Integer> ids = new HashSet<>();
    Map<String, String> addresses = new HashMap<>();
    for (Pod pod : manifests.pods()) {
      NodeConfig config = config(pod);
      assertEquals(List.of(), config.notes(), pod::name);
      assertTrue(ids.add(config.server().id().getAsInt()), pod::name);
      assertTrue(config.server().secret().required());
      assertTrue(pod.container().getImage().endsWith("gofka:" + ManifestsTest.version()));
      addresses.put(pod.name(), config.server().address() + ":" + config.server().port());
    }
    config(manifests.pods().get(0))
        .server()
        .peers()
        .forEach((name, address) -> assertEquals(addresses.get(name), address.toString()));
    for (Service service : manifests.all(Service.class)) {
      assertEquals(
          !service.getMetadata().getName().endsWith("-closed"),
          !service.getSpec().getSelector().isEmpty()
              && manifests.pods().stream().anyMatch(pod -> ManifestsTest.selects(service, pod)),
          service.getMetadata().getName());
    }
  }

  @Test
  void certificateHasEveryNameThatANodeAdvertises() throws IOException {
    String values = Chart.COMBINATIONS.get("all");
    List<String> names = new ArrayList<>();
    only("Certificate", Chart.render("all", values))
        .at("/spec/dnsNames")
        .forEach(name -> names.add(name.asText()));

    assertTrue(names.contains("all-gofka.orders.svc"), names::toString);
    for (Pod pod : Manifests.ofChart("all", values).pods()) {
      for (var listener : config(pod).kafka().find(ADVERTISED_LISTENERS).orElseThrow()) {
        assertTrue(names.contains(listener.host().replace(pod.name(), "*")), listener::host);
      }
    }
  }

  @Test
  void brokersGetSingleSignOnAndTheKeysOfTheBucket() throws IOException {
    for (Pod pod : Manifests.ofChart("all", Chart.COMBINATIONS.get("all")).pods()) {
      NodeConfig config = config(pod);
      boolean isBroker = config.server().isBroker();
      assertEquals(isBroker ? "kafka-page" : "", config.find(PageClientKeys.ID).orElse(""));
      assertEquals(isBroker, config.find(PageClientKeys.SECRET).isPresent());
      assertEquals(isBroker, pod.environment().containsKey("AWS_SECRET_ACCESS_KEY"));
    }
  }

  @Test
  void eachBrokerHasItsOwnNodePort() {
    List<Integer> ports =
        Manifests.ofChart("ports", Chart.COMBINATIONS.get("ports")).all(Service.class).stream()
            .filter(service -> "NodePort".equals(service.getSpec().getType()))
            .map(service -> service.getSpec().getPorts().get(0).getNodePort())
            .sorted()
            .distinct()
            .toList();

    assertEquals(List.of(11, 30090, 30100), List.of(ports.size(), ports.get(0), ports.get(10)));
  }

  @Test
  void withoutLoginsOnlyTheNamespaceReachesTheCluster() {
    String clients = "/spec/ingress/1";
    assertEquals(
        "{\"ports\":[{\"port\":9092},{\"port\":8080}],\"from\":[{\"podSelector\":{}}]}",
        only("NetworkPolicy", Chart.render("gofka", "{}")).at(clients).toString());
    assertFalse(
        only("NetworkPolicy", Chart.render("gofka", Chart.SECURED)).at(clients).has("from"));
    String limited = Chart.SECURED + "networkPolicy: {clients: [{ipBlock: {cidr: 10.0.0.0/8}}]}";
    assertEquals(
        2, only("NetworkPolicy", Chart.render("gofka", limited)).at(clients + "/from").size());
  }

  @Test
  void onlyAChangedSettingRestartsPods() {
    String values = Chart.SECURED + "external: {type: NodePort, domain: a.example.com}\n";
    JsonNode pod = podTemplate(values);

    assertEquals(pod, podTemplate(values + "brokers: {count: 12}\ntopics: {orders: {}}"));
    assertNotEquals(pod, podTemplate(values + "settings: {kafka.num.partitions: 2}"));
  }

  private static JsonNode podTemplate(String values) {
    return only("StatefulSet", Chart.render("gofka", values)).at("/spec/template");
  }

  @Test
  @Needs(Need.PROMETHEUS)
  void rulesAreValidAndKnowThePodMonitorsJob() throws IOException {
    List<JsonNode> documents = Chart.render("all", Chart.COMBINATIONS.get("all"));
    String rules = only("PrometheusRule", documents).get("spec").toString();
    ForkedProcess.Result check =
        ForkedProcess.run(List.of("promtool", "check", "rules", Chart.file(rules)), LIMIT);
    assertEquals(0, check.exitCode(), check::all);

    String job =
        only("PodMonitor", documents)
            .at("/spec/podMetricsEndpoints/0/relabelings/0/replacement")
            .asText();
    String first = JSON.readTree(rules).at("/groups/0/rules/0/expr").asText();
    assertTrue(job.matches(first.split("\"", -1)[1]), job + " in " + first);
    assertEquals(
        List.of(Files.readString(Path.of("conf/grafana-dashboard.json"))),
        documents.stream()
            .filter(it -> it.path("data").has("gofka.json"))
            .map(it -> it.at("/data/gofka.json").asText())
            .toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {broker: {count: 3}}                                  | broker
          {controllers: {count: 2}}                             | count
          {brokers: {count: 2}}                                 | the first 3 brokers are the controllers
          {settings: {kafka.default.replication.factor: 4}}     | brokers.count is only 3
          {settings: {kafka.listeners: x}}                      | kafka.listeners, which the chart decides
          {settings: {num.partitions: 3}}                       | num.partitions
          {tls: {secret: a, certManager: {issuer: b}}}          | either tls.secret or
          {logins: {enabled: true}}                             | logins.enabled needs TLS
          {tls: {secret: a}, external: {type: NodePort, domain: b}} | external.type needs logins.enabled
          {ingress: {host: a}}                                  | ingress.host needs logins.enabled
          {users: {a: {secret: b}}}                             | users needs logins.enabled
          {users: {a: {password: b}}}                           | password
          {singleSignOn: {clientId: a}}                         | needs logins.oauth.issuer
          {bucket: {secret: a}}                                 | needs bucket.name
          {owns: {topics: [a]}}                                 | topics
          {monitoring: {podMonitor: true}}                      | networkPolicy.clients
          """)
  void mistakeIsRefusedByName(String values, String reason) {
    ForkedProcess.Result result = Chart.template("gofka", values);

    assertNotEquals(0, result.exitCode());
    assertTrue(result.err().substring(result.err().indexOf("Error")).contains(reason), result::err);
  }

  @Test
  void valuesInTheManualAreAccepted() throws IOException {
    List<String> examples =
        Pattern.compile("(?s)```yaml\n(.*?)```")
            .matcher(Files.readString(Path.of("docs/kubernetes.md")))
            .results()
            .map(found -> found.group(1))
            .filter(example -> !example.contains("kustomize"))
            .toList();
    assertTrue(examples.size() > 3, examples::toString);

    // Each example builds on those before it.
    List<String> options = new ArrayList<>();
    for (String example : examples) {
      options.add("--values=" + Chart.file(example));
      Chart.text("gofka", "{}", options.toArray(String[]::new));
    }
  }

  /**
   * The chart is the source. The kustomize files have released names, so they are only compared.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          base           | {}
          separate-roles | {controllers: {separate: true}}
          single-node    | {controllers: {count: 1}, brokers: {count: 1, resources: {requests: {cpu: 100m, memory: 384Mi}, limits: {memory: 384Mi}}}}
          """)
  void kustomizeFilesSayWhatTheChartSays(String base, String values) throws IOException {
    Manifests kustomize = Manifests.of(Manifests.FOLDER.resolve(base));
    Manifests chart = Manifests.ofChart("gofka", values);

    for (var type : List.of(Service.class, PodDisruptionBudget.class, StatefulSet.class)) {
      assertEquals(specs(chart.all(type)), specs(kustomize.all(type)));
    }
    Map<String, String> ofChart = new TreeMap<>();
    Map<String, String> ofKustomize = new TreeMap<>();
    for (Pod pod : chart.pods()) {
      ofChart.put(pod.name(), identity(config(pod)));
    }
    kustomize
        .pods()
        .forEach(pod -> ofKustomize.put(pod.name(), identity(ManifestsTest.config(pod))));
    assertEquals(ofChart, ofKustomize);
  }

  /** Without the fields that the chart's init container, settings file and secret need. */
  private static Map<String, JsonNode> specs(List<? extends HasMetadata> objects) {
    Map<String, JsonNode> specs = new TreeMap<>();
    for (HasMetadata object : objects) {
      JsonNode spec = JSON.valueToTree(object).get("spec");
      if (spec.has("template")) {
        ((ObjectNode) spec.get("template")).remove("metadata");
        ((ObjectNode) spec.at("/template/spec"))
            .remove(List.of("initContainers", "serviceAccountName", "volumes"));
        ((ObjectNode) spec.at("/template/spec/containers/0"))
            .remove(List.of("env", "envFrom", "volumeMounts", "terminationMessagePolicy"));
        spec.findParents("httpGet")
            .forEach(
                probe ->
                    ((ObjectNode) probe.get("httpGet"))
                        .putIfAbsent("scheme", JSON.valueToTree("HTTP")));
      }
      specs.put(object.getMetadata().getName(), spec);
    }
    return specs;
  }

  /** Between nodes, the chart's names have the namespace, so that a certificate needs one form. */
  private static String identity(NodeConfig config) {
    var node = config.server();
    return List.of(
            node.id(),
            node.nodeId(),
            node.isBroker(),
            node.isController(),
            node.address(),
            node.dataDir(),
            new TreeMap<>(node.peers()),
            config.kafka().find(ADVERTISED_LISTENERS),
            config.kafka().get(DEFAULT_REPLICATION_FACTOR),
            config.kafka().get(MIN_INSYNC_REPLICAS))
        .toString()
        .replace("." + Pod.NAMESPACE + ".svc", "");
  }
}
