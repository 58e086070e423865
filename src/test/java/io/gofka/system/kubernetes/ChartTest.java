package io.gofka.system.kubernetes;

import static io.gofka.platform.config.BrokerClusterKeys.DEFAULT_REPLICATION_FACTOR;
import static io.gofka.platform.config.BrokerClusterKeys.MIN_INSYNC_REPLICAS;
import static io.gofka.platform.config.BrokerNetworkKeys.ADVERTISED_LISTENERS;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.gofka.node.config.Mistake;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.PageClientKeys;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigKey;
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
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    assertTrue(names.contains("all-gofka.orders.svc.cluster.local"), names::toString);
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

  /** Flux leaves symbolic links out of the archive that it makes of a repository. */
  @Test
  void filesAreCopiesAndNoLinks() throws IOException {
    try (Stream<Path> all = Files.walk(Manifests.FOLDER)) {
      assertEquals(List.of(), all.filter(Files::isSymbolicLink).toList());
    }
    for (String name : List.of("prometheus-alerts.yaml", "grafana-dashboard.json")) {
      assertEquals(
          -1,
          Files.mismatch(Path.of("conf", name), Path.of(Chart.FOLDER, "files", name)),
          "Run: cp conf/" + name + " k8s/chart/files/");
    }
  }

  @Test
  void nodesBehindAnIngressRefuseItTheMetricsUnlessTheSettingsAllowThem() throws IOException {
    String closed = Chart.SECURED + "ingress: {host: kafka.example.com}\n";
    String open = closed + "settings: {http.metrics_by_proxy: true}";

    assertFalse(config(firstPod(closed)).get(NodeKeys.HTTP_METRICS_BY_PROXY));
    assertTrue(config(firstPod(open)).get(NodeKeys.HTTP_METRICS_BY_PROXY));
  }

  private static Pod firstPod(String values) {
    return Manifests.ofChart("gofka", values).pods().get(0);
  }

  @Test
  void servicesTellMeshesDnsAndIngressControllersWhatTheyRead() {
    Map<String, Service> services =
        Manifests.ofChart("all", Chart.COMBINATIONS.get("all")).all(Service.class).stream()
            .collect(Collectors.toMap(it -> it.getMetadata().getName(), it -> it));

    for (String name : List.of("all-gofka", "all-gofka-nodes", "all-gofka-controllers")) {
      for (ServicePort port : services.get(name).getSpec().getPorts()) {
        assertEquals(port.getPort() == 8080 ? "https" : "tcp", port.getAppProtocol(), name);
      }
    }
    Service external = services.get("all-gofka-1");
    assertEquals("Local", external.getSpec().getExternalTrafficPolicy());
    for (String prefix : List.of("external-dns", "external-dns.alpha")) {
      assertEquals(
          "all-gofka-1.kafka.example.com",
          external.getMetadata().getAnnotations().get(prefix + ".kubernetes.io/hostname"));
    }
    assertEquals(
        Map.of("a", "b"), services.get("all-gofka-dashboard").getMetadata().getAnnotations());
  }

  @Test
  void podsOfHooksTakeLabelsAndAnnotations() {
    List<JsonNode> documents = Chart.render("all", Chart.COMBINATIONS.get("all"));

    for (JsonNode pod :
        List.of(
            named("all-gofka-before-change", documents).at("/spec/template"),
            named("all-gofka-after-change", documents).at("/spec/template"),
            named("all-gofka-test", documents))) {
      assertEquals("false", pod.at("/metadata/labels/sidecar.istio.io~1inject").textValue());
      assertEquals("disabled", pod.at("/metadata/annotations/linkerd.io~1inject").textValue());
    }
  }

  @Test
  void firstStepToTlsChangesNothingForClients() throws IOException {
    String values = "tls: {secret: kafka-tls, required: false, clients: false}";
    Pod plain = firstPod("{}");
    Pod pod = firstPod(values);

    Map<String, String> added = new HashMap<>(pod.environment());
    added.entrySet().removeAll(plain.environment().entrySet());
    assertEquals("false", added.remove("SERVER_CLUSTER_TLS_REQUIRED"));
    assertEquals(
        Set.of("SERVER_CLUSTER_TLS_KEYSTORE", "SERVER_CLUSTER_TLS_TRUSTSTORE"), added.keySet());
    assertEquals(plain.container().getReadinessProbe(), pod.container().getReadinessProbe());
    assertLinesMatch(List.of("server.port still accepts plaintext.*"), config(pod).notes());
  }

  /** {@code helm upgrade --reuse-values} takes the defaults from the chart that is installed. */
  @Test
  void valuesThatAnEarlierChartLacksMayBeMissing() {
    String values = "tls: {certManager: {issuer: kafka-ca}}";
    String missing =
        "--set=backup=null,hooks=null,tls.required=null,tls.clients=null,tls.certManager.clusterDomain=null";

    assertEquals(Chart.text("gofka", values), Chart.text("gofka", values, missing));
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

    assertEquals(List.of(11, 30010, 30020), List.of(ports.size(), ports.get(0), ports.get(10)));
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

  @Test
  void backupIsOffByDefaultAndLogsInAsTheHookDoes() {
    assertFalse(Chart.text("gofka", "monitoring: {rules: true}").contains("CronJob"));

    List<JsonNode> documents = Chart.render("ports", Chart.COMBINATIONS.get("ports"));
    JsonNode hook = named("ports-gofka-before-change", documents).at("/spec/template/spec");
    Set<String> onlyForHelm = Set.of("HELM_UPGRADE", "CHART_RETENTION");
    JsonNode backup = only("CronJob", documents).at("/spec/jobTemplate/spec/template/spec");
    for (String list : List.of("/containers/0/env", "/containers/0/volumeMounts", "/volumes")) {
      Set<JsonNode> lacking = new HashSet<>();
      hook.at(list).forEach(lacking::add);
      lacking.removeIf(it -> onlyForHelm.contains(it.get("name").asText()));
      assertTrue(lacking.size() > 1, list);
      backup.at(list).forEach(lacking::remove);
      assertEquals(Set.of(), lacking);
    }
    assertEquals("s3://safe/orders", backup.at("/containers/0/args/2").asText());
    assertEquals(2, backup.findValuesAsText("name").stream().filter("backup-keys"::equals).count());
  }

  @Test
  @Needs(Need.PROMETHEUS)
  void alertFiresWhenNoBackupHasSucceededForTooLong() {
    List<JsonNode> documents = Chart.render("separate", Chart.COMBINATIONS.get("separate"));
    JsonNode rule =
        only(
            "PrometheusRule",
            documents.stream()
                .filter(it -> it.at("/metadata/name").asText().endsWith("-backup"))
                .toList());
    assertEquals("prometheus", rule.at("/metadata/labels/release").asText());
    String job = only("CronJob", documents).at("/metadata/name").asText();
    String cases =
        """
        rule_files: [RULES]
        evaluation_interval: 5m
        tests:
          - name: the rounds stop after an hour
            interval: 5m
            input_series:
              - {series: 'kube_cronjob_created{JOB}', values: 0x60}
              - {series: 'kube_cronjob_status_last_successful_time{JOB}', values: 0+300x12 3600x48}
              - {series: 'kube_cronjob_status_last_successful_time{namespace="other"}', values: 0+300x60}
            promql_expr_test: [{eval_time: 240m, QUIET}, {eval_time: 260m, FIRING}]
          - name: the CronJob is made after an hour, and no round succeeds
            interval: 5m
            input_series: [{series: 'kube_cronjob_created{JOB}', values: 3600x60}]
            promql_expr_test: [{eval_time: 240m, QUIET}, {eval_time: 260m, FIRING}]
          - name: the metrics are missing
            promql_expr_test: [{eval_time: 200m, FIRING}]
        """
            .replace("JOB", "namespace=\"%s\",cronjob=\"%s\"".formatted(Pod.NAMESPACE, job))
            .replace("QUIET", "expr: ALERTS, exp_samples: []")
            .replace(
                "FIRING",
                "expr: 'count(ALERTS{alertstate=\"firing\"})', exp_samples: [{labels: '{}', value: 1}]")
            .replace("RULES", Chart.file(rule.get("spec").toString()));

    ForkedProcess.Result test =
        ForkedProcess.run(List.of("promtool", "test", "rules", Chart.file(cases)), LIMIT);
    assertEquals(0, test.exitCode(), test::all);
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
          {settings: {num.partitions: 3}}                       | write kafka.num.partitions
          {user-groups: {a: {members: [b]}}}                    | user-groups needs logins.enabled
          {tls: {secret: a, certManager: {issuer: b}}}          | either tls.secret or
          {logins: {enabled: true}}                             | logins.enabled needs TLS
          {tls: {secret: a}, external: {type: NodePort, domain: b}} | external.type needs logins.enabled
          {tls: {required: false}}                              | tls.required: false needs tls.secret
          {tls: {secret: a, clients: false}, logins: {enabled: true}} | logins.enabled needs tls.clients
          {external: {trafficPolicy: Local}}                    | needs external.type
          {ingress: {host: a}}                                  | ingress.host needs logins.enabled
          {users: {a: {secret: b}}}                             | users needs logins.enabled
          {users: {a: {password: b}}}                           | password
          {singleSignOn: {clientId: a}}                         | needs logins.oauth.issuer
          {bucket: {secret: a}}                                 | needs bucket.name
          {backup: {keep: 30d}}                                 | backup needs backup.bucket.name or backup.claim
          {backup: {claim: a, bucket: {secret: b}}}             | needs backup.bucket.name
          {backup: {claim: a, bucket: {name: b}}}               | either backup.bucket.name or
          {backup: {claim: a, options: [--every=5m]}}           | Set backup.schedule
          {backup: {claim: a, keep: 7m}}                        | keep
          {owns: {topics: [a]}}                                 | topics
          {monitoring: {podMonitor: true}}                      | networkPolicy.clients
          {settings: {kafka.log.dir: /tmp/kafka-logs}}          | kafka.log.dir, which the chart decides
          {settings: {server.cluster.peers.a: "a:1"}}           | peers.a, which the chart decides
          {pods: {env: [{name: KAFKA_LOG_DIRS, value: /tmp}]}}  | KAFKA_LOG_DIRS, which the chart decides
          {settings: {visualizer.registry.url: "http://a:b@c"}} | visualizer.registry.url
          {settings: {kafka.log.roll.ms: 9223372036854775807}}  | kafka.log.roll.ms in quotes
          {topics: {a: {settings: {flush.ms: 9007199254740993}}}} | flush.ms in quotes
          {controllers: {nodeSelector: {disk: ssd}}}            | needs controllers.separate
          {ingress: {annotations: {a: b}}}                      | needs ingress.host
          {external: {annotations: {a: b}}}                     | needs external.type
          {tls: {secret: a}, logins: {enabled: true}, external: {type: NodePort, domain: b, sourceRanges: [192.0.2.0/24]}} | sourceRanges needs external.type: LoadBalancer
          """)
  void mistakeIsRefusedByName(String values, String reason) {
    ForkedProcess.Result result = Chart.template("gofka", values);

    assertNotEquals(0, result.exitCode());
    assertTrue(result.err().substring(result.err().indexOf("Error")).contains(reason), result::err);
  }

  @Test
  void passwordsInSettingsMustBeReferences() {
    List<String> names =
        Stream.concat(
                NodeKeys.ALL.stream().map(ConfigKey::name),
                BrokerConfigs.KEYS.keys().stream().map(key -> "kafka." + key.name()))
            .filter(Mistake::isSecret)
            .filter(name -> !name.matches(".*(certificate.*|file|url)|server.cluster.secret"))
            .toList();
    assertTrue(names.size() > 5, names::toString);
    Function<String, String> values =
        text ->
            names.stream()
                .map(name -> name + ": '" + text + "'")
                .collect(Collectors.joining(", ", "settings: {", "}"));

    ForkedProcess.Result result = Chart.template("gofka", values.apply("open-sesame"));

    assertEquals(List.of(), names.stream().filter(name -> !result.err().contains(name)).toList());
    assertFalse(result.all().contains("open-sesame"), result::all);
    Chart.text("gofka", values.apply("${env:WORD}"));
  }

  @Test
  void textsAndLargeNumbersArriveAsTheyAreWritten() throws IOException {
    String text = "a$$b $(POD_NAME) #c: \"d";
    String values =
        Chart.SECURED.replace(
                "true",
                "true, superUsers: ['TEXT'], oauth: {issuer: 'https://a.example.com', audience: 'TEXT'}")
            + """
            singleSignOn: {clientId: 'TEXT'}
            bucket: {name: archive, prefix: 'TEXT'}
            racks: {nodeLabel: "1"}
            """;
    Pod pod = Manifests.ofChart("gofka", values.replace("TEXT", text)).pods().get(0);
    Map<String, String> variables = pod.environment();
    assertEquals("User:admin;User:" + text, variables.get("KAFKA_SUPER_USERS"));
    assertEquals(text, variables.get("LOGIN_OAUTH_AUDIENCE"));
    assertEquals(text, variables.get("LOGIN_OAUTH_PAGE_CLIENT_ID"));
    assertEquals(text, variables.get("KAFKA_GOFKA_REMOTE_PREFIX"));
    assertTrue(podTemplate(values).at("/spec/topologySpreadConstraints/1/topologyKey").isTextual());

    String numbers =
        """
        settings: {kafka.log.roll.ms: "9223372036854775807", kafka.log.retention.ms: 999999999999999}
        schemas: {a: {versions: [{schema: '{"type":"long","max":9223372036854775807}'}]}}
        """;
    var kafka = config(Manifests.ofChart("gofka", numbers).pods().get(0)).kafka();
    assertEquals(Optional.of("9223372036854775807"), kafka.text("log.roll.ms"));
    assertEquals(Optional.of("999999999999999"), kafka.text("log.retention.ms"));
  }

  @Test
  void superUsersAreNamesOrPrincipals() {
    String values = Chart.SECURED.replace("true", "true, superUsers: [ann, 'User:ops', 'Group:a']");

    assertEquals(
        "User:admin;User:ann;User:ops;Group:a",
        Manifests.ofChart("gofka", values).pods().get(0).environment().get("KAFKA_SUPER_USERS"));
  }

  @Test
  void userGroupsReachBothClusterFiles() throws IOException {
    String values = Chart.SECURED + "user-groups: {a: {members: [ann]}}\nowns: {user-groups: [a]}";
    JsonNode files = named("gofka-cluster-file", Chart.render("gofka", values)).get("data");

    for (String name : List.of("cluster.yaml", "owned.yaml")) {
      JsonNode file = JSON.readTree(files.get(name).asText());
      assertEquals("ann", file.at("/user-groups/a/members/0").asText(), name);
    }
  }

  private static JsonNode firstHook(String values) {
    return named("gofka-before-change", Chart.render("gofka", values));
  }

  @Test
  void firstHookRunsBeforeAnInstallAndSeesAChangeOfTheStorage() {
    String events = firstHook("{}").at("/metadata/annotations/helm.sh~1hook").asText();
    assertTrue(events.contains("pre-install"), events);

    Set<JsonNode> layouts = new HashSet<>();
    for (String storage :
        List.of(
            "controllers: {separate: true}",
            "controllers: {separate: true, storage: {size: 3Gi}}",
            "{controllers: {separate: true}, brokers: {storage: {size: 20Gi}}}",
            "{controllers: {separate: true}, brokers: {storage: {className: fast}}}")) {
      assertTrue(
          layouts.add(firstHook(storage).at("/spec/template/spec/containers/0/args/4")), storage);
    }
  }

  /** With --delete, a listed topic would lose its other settings, and a subject newer versions. */
  @Test
  void hookDeletesOnlyInTheSectionsThatOwnsNames() throws IOException {
    List<JsonNode> documents = Chart.render("ports", Chart.COMBINATIONS.get("ports"));
    String script =
        named("ports-gofka-after-change", documents)
            .at("/spec/template/spec/containers/0/args/2")
            .asText();
    JsonNode files = named("ports-gofka-cluster-file", documents).get("data");
    List<String> runs = new ArrayList<>();
    for (var run :
        Pattern.compile("gofka apply \\S+/(\\S+)(.*)").matcher(script).results().toList()) {
      Set<String> sections = new TreeSet<>();
      JSON.readTree(files.get(run.group(1)).asText()).fieldNames().forEachRemaining(sections::add);
      runs.add(sections + run.group(2));
    }

    assertEquals(
        List.of("[acls, topics, users] --yes --set-passwords $keep", "[acls, owns] --yes --delete"),
        runs);
  }

  private static JsonNode named(String name, List<JsonNode> documents) {
    return documents.stream()
        .filter(it -> it.at("/metadata/name").asText().equals(name))
        .findAny()
        .orElseThrow();
  }

  @Test
  void noPodHasTheLabelByWhichAnotherReleaseSelectsItsPods() {
    Set<String> labels = new TreeSet<>();
    Chart.render("gofka", "controllers: {separate: true}")
        .forEach(it -> labels.addAll(it.findValuesAsText("app.kubernetes.io/name")));
    assertTrue(labels.remove("gofka") && labels.size() == 3, labels::toString);

    for (String release : labels) {
      assertTrue(Chart.template(release, "{}").err().contains("Choose a release name"), release);
    }
  }

  @Test
  void serviceLeadsToThePortOfTheRegistry() {
    Service service =
        Manifests.ofChart("gofka", "settings: {http.registry_port: 8081}")
            .all(Service.class)
            .stream()
            .filter(it -> it.getMetadata().getName().equals("gofka"))
            .findAny()
            .orElseThrow();

    assertEquals(
        List.of(9092, 8080, 8081),
        service.getSpec().getPorts().stream().map(ServicePort::getPort).toList());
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

  static List<String> components() throws IOException {
    try (Stream<Path> folders = Files.list(Manifests.FOLDER.resolve("components"))) {
      return folders.map(it -> it.getFileName().toString()).sorted().toList();
    }
  }

  /** The chart has external access only with TLS and logins, so protocols are not compared. */
  @ParameterizedTest
  @MethodSource("components")
  void kustomizeComponentSaysWhatTheChartSays(String component) throws IOException {
    String external = Chart.SECURED + "external: {domain: kafka.example.com, %s}";
    String values =
        switch (component) {
          case "bucket-keys" -> "bucket: {name: archive, secret: gofka-bucket}";
          case "cluster-secret" -> "existingSecret: gofka-cluster";
          case "discovery" -> "{}";
          case "external-load-balancer" -> external.formatted("type: LoadBalancer");
          case "external-node-port" -> external.formatted("type: NodePort, firstNodePort: 30090");
          default -> throw new AssertionError("Name the chart's values for " + component);
        };
    Manifests kustomize = Manifests.with(component);
    Manifests chart = Manifests.ofChart("gofka", values);

    for (var type : List.of(Service.class, PodDisruptionBudget.class, StatefulSet.class)) {
      assertEquals(
          withoutTlsAndDiscovery(chart.all(type)), withoutTlsAndDiscovery(kustomize.all(type)));
    }
    assertEquals(serviceAnnotations(chart), serviceAnnotations(kustomize));
    for (int id = 0; id < chart.pods().size(); id++) {
      Map<String, String> ofChart = chart.pods().get(id).environment();
      Pod pod = kustomize.pods().get(id);
      for (String name : List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")) {
        assertEquals(ofChart.get(name), pod.environment().get(name), name);
      }
      if (component.equals("cluster-secret")) {
        // The component's key is "secret", and the chart's key is "cluster-secret".
        assertEquals(
            ofChart.get("SERVER_CLUSTER_SECRET"),
            pod.environment().get("SERVER_CLUSTER_SECRET").replace("-secret", "-cluster-secret"));
      }
      if (component.equals("discovery")) {
        assertEquals(
            "" + config(chart.pods().get(id)).server().peers().size(),
            pod.environment().get("SERVER_CLUSTER_CONTROLLERS"));
      }
      if (component.startsWith("external")) {
        assertEquals(listeners(ofChart, id), listeners(pod.environment(), id));
      }
    }
  }

  private static Map<String, JsonNode> withoutTlsAndDiscovery(List<? extends HasMetadata> objects) {
    Map<String, JsonNode> specs = specs(objects);
    for (JsonNode spec : specs.values()) {
      spec.findValues("httpGet").forEach(probe -> ((ObjectNode) probe).remove("scheme"));
      for (JsonNode port : spec.path("ports")) {
        if (port.path("appProtocol").asText().equals("https")) {
          ((ObjectNode) port).put("appProtocol", "http");
        }
      }
      if (spec.at("/template/spec/containers/0") instanceof ObjectNode container) {
        // A patch puts its port first.
        ObjectNode ports = JSON.createObjectNode();
        container.get("ports").forEach(port -> ports.set(port.get("name").asText(), port));
        container.set("ports", ports.without("discovery"));
      }
    }
    return specs;
  }

  /** Only the chart knows the domain when it makes the Services, and so can tell external-dns. */
  private static Map<String, String> serviceAnnotations(Manifests manifests) {
    Map<String, String> all = new TreeMap<>();
    for (Service service : manifests.all(Service.class)) {
      var metadata = service.getMetadata();
      metadata
          .getAnnotations()
          .forEach((key, text) -> all.put(metadata.getName() + " " + key, text));
    }
    all.keySet().removeIf(key -> key.contains("external-dns"));
    return all;
  }

  /**
   * With node ports, the component advertises the machine, and the chart a name that leads there.
   */
  private static String listeners(Map<String, String> variables, int id) {
    return Stream.of("LISTENER_SECURITY_PROTOCOL_MAP", "LISTENERS", "ADVERTISED_LISTENERS")
        .map(name -> variables.get("KAFKA_" + name))
        .collect(Collectors.joining("\n"))
        .replace("SASL_SSL", "PLAINTEXT")
        .replace("${directory:/run/gofka:node-port}", "" + (30090 + id))
        .replace(Pod.HOST_IP, "gofka-" + id + ".kafka.example.com");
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
