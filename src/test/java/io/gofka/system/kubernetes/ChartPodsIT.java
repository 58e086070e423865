package io.gofka.system.kubernetes;

import static io.gofka.system.kubernetes.Kubernetes.upgrade;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Helm installs and changes the chart, and its pods, hooks and tests run as containers. */
@Needs({Need.NETWORK_NAMESPACES, Need.PODMAN, Need.KUBERNETES, Need.HELM})
@InLongRuns
class ChartPodsIT {
  private static final String PLAIN = "bootstrap.servers=gofka.orders.svc:9092";

  /** The claims are on the machine's disk, which may be too full for a move by default. */
  private static final String BALANCES_AT_ONCE =
      "settings: {kafka.gofka.balance.settle.ms: 1000, kafka.gofka.balance.disk.percent: 100}\n";

  private Kubernetes kubernetes;
  private ControlPlane api;

  private record Broker(int id, String rack, boolean cordoned, int replicas) {}

  @BeforeEach
  void start() throws IOException {
    kubernetes = new Kubernetes();
    kubernetes.start();
    api = kubernetes.api();
  }

  @AfterEach
  void stop() {
    kubernetes.close();
  }

  private static String count(int brokers) {
    return "brokers: {count: " + brokers + "}\n";
  }

  private List<Broker> brokers(String pod) {
    return new JsonObject(kubernetes.exec(pod, "gofka brokers --json"))
        .getJsonArray("brokers").stream()
            .map(JsonObject.class::cast)
            .map(
                it ->
                    new Broker(
                        it.getInteger("id"),
                        it.getString("rack"),
                        Boolean.TRUE.equals(it.getBoolean("cordoned")),
                        it.getInteger("replicas")))
            .toList();
  }

  /** The ids of the registered brokers; a cordoned broker has a ! behind its id. */
  private String members() {
    return brokers("gofka-0").stream()
        .map(it -> it.id + (it.cordoned ? "!" : ""))
        .toList()
        .toString();
  }

  private void awaitReplicasOnAllBrokers() {
    Await.slowlyUntil(
        () -> "all brokers have replicas: " + brokers("gofka-0"),
        () -> brokers("gofka-0").stream().allMatch(broker -> broker.replicas > 0));
  }

  private String secrets() {
    return api.field("secret/gofka-generated", ".data");
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), () -> "no '" + part + "' in:\n" + text);
  }

  private static void assertRefused(String reason, ForkedProcess.Result result) {
    assertNotEquals(0, result.exitCode(), result::all);
    assertContains(reason, result.all());
  }

  private List<String> stops() {
    return kubernetes.events().stream()
        .filter(line -> line.matches("gofka-\\d+ has stopped.*"))
        .sorted()
        .toList();
  }

  @Test
  void securedClusterLosesNoRecordWhenAPodIsKilledAndABrokerLeaves() throws IOException {
    String ca =
        kubernetes.createCertificate(
            "gofka.orders.svc", "*.gofka-nodes.orders.svc", "*.kafka.example.com");
    api.kubectl("create", "secret", "generic", "shop-login", "--from-literal=password=shop-secret");
    String values =
        Chart.SECURED
            + """
            external: {type: LoadBalancer, domain: kafka.example.com}
            topics: {payroll: {partitions: 2, settings: {retention.ms: 6048000000}}}
            users: {shop: {secret: shop-login}}
            user-groups: {shop-team: {members: [shop]}}
            acls: [{principal: shop, allow: [all], topic: load, group: load-group}]
            owns: {acls: [shop]}
            schemas: {payroll-value: {versions: [{schema: '"string"'}]}}
            """;
    kubernetes.helm(upgrade("gofka", values + count(4)));

    assertEquals(
        "[zone-0, zone-1, zone-2, null]",
        brokers("gofka-0").stream().map(Broker::rack).toList().toString());
    assertContains("6048000000", kubernetes.exec("gofka-1", "gofka configs topic payroll --json"));
    assertContains("shop-team", kubernetes.exec("gofka-1", "gofka user-groups list"));
    String shop = "GOFKA_USER=shop GOFKA_PASSWORD=shop-secret ";
    assertRefused(
        "Authorization failed", kubernetes.tryExec("gofka-1", shop + "gofka topics create other"));
    kubernetes.exec(
        "gofka-1",
        "gofka configs set topic payroll segment.ms=7654321;"
            + " gofka acls allow shop describe --topic by-hand");
    String secrets = secrets();
    try (var load =
        new PodLoad(
            kubernetes,
            "bootstrap.servers=gofka-0.kafka.example.com:9094,gofka-2.kafka.example.com:9094",
            "security.protocol=SASL_SSL",
            "ssl.truststore.type=PEM",
            "ssl.truststore.location=" + ca,
            "sasl.mechanism=SCRAM-SHA-512",
            "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"shop\" password=\"shop-secret\";")) {
      load.awaitProgress();
      api.kubectl("delete", "pod", "gofka-1", "--force", "--grace-period=0", "--wait=false");
      kubernetes.awaitEvent("gofka-1 has stopped with code 137", 1);
      load.awaitProgress();
      kubernetes.awaitRollout("gofka", 4);
      assertTrue(brokers("gofka-0").get(3).replicas > 0, "the broker that leaves has replicas");

      kubernetes.helm(upgrade("gofka", values + count(3)));

      load.endAndCheck();
    }
    assertContains("7654321", kubernetes.exec("gofka-1", "gofka configs topic payroll --json"));
    String acls = kubernetes.exec("gofka-1", "gofka acls --json");
    assertContains("load-group", acls);
    assertFalse(acls.contains("by-hand"), acls);
    assertContains("Node 3 is removed.", kubernetes.log("gofka-before-change"));
    assertEquals("[0, 1, 2]", members());
    assertEquals(
        List.of("gofka-1 has stopped with code 137", "gofka-3 has stopped with code 143"), stops());
    assertEquals(secrets, secrets());
    kubernetes.helm("test", "gofka");
    assertContains("The record came back.", kubernetes.log("gofka-test"));
  }

  private static String retention(String ofTopic, int defaultHours) {
    return """
        brokers: {count: 1}
        controllers: {count: 1}
        settings: {kafka.log.retention.hours: %s}
        topics: {orders: {settings: {retention.ms: %s}}}
        """
        .formatted(defaultHours, ofTopic);
  }

  private void assertRetention(String text) {
    assertContains(text, kubernetes.exec("gofka-0", "gofka configs topic orders"));
  }

  @Test
  void onlyAnUpgradeShortensARetention() {
    kubernetes.helm(upgrade("gofka", retention("2d", 24)));
    kubernetes.helm(upgrade("gofka", retention("30d", 24)));
    kubernetes.helm("rollback", "gofka", "1");
    assertRetention("(30 d)");

    kubernetes.helm(upgrade("gofka", retention("3d", 720)));
    assertRetention("(3 d)");
    assertRefused("gofka-before-change", kubernetes.tryHelm("rollback", "gofka", "2"));
    assertContains("retention.ms from 30d to 1d", kubernetes.log("gofka-before-change"));
  }

  @Test
  void brokersGetTheirShareWhenTheyJoinAndWhenARollbackBringsThemBack() throws IOException {
    kubernetes.helm(upgrade("gofka", BALANCES_AT_ONCE));
    try (var load = new PodLoad(kubernetes, PLAIN)) {
      load.awaitProgress();
      kubernetes.helm(upgrade("gofka", BALANCES_AT_ONCE + count(5)));
      awaitReplicasOnAllBrokers();
      assertEquals(List.of(), stops());

      kubernetes.helm("rollback", "gofka", "1");
      assertEquals("[0, 1, 2]", members());
      load.awaitProgress();

      // Broker 3 returns to its old claim, and broker 4 to a new claim.
      kubernetes.wipeClaim("data-gofka-4");
      kubernetes.exec("gofka-0", "gofka configs set broker 2 'cordoned.log.dirs=*'");
      kubernetes.helm("rollback", "gofka", "2");
      assertEquals("[0, 1, 2!, 3, 4]", members());
      awaitReplicasOnAllBrokers();
      load.endAndCheck();
    }
  }

  @Test
  void refusedOrHalfDoneRemovalKeepsAllPodsAndIsUndoneByARollback() throws IOException {
    kubernetes.helm(upgrade("gofka", count(5)));
    try (var load = new PodLoad(kubernetes, PLAIN)) {
      load.awaitProgress();
      kubernetes.exec("gofka-0", "gofka topics create wide -p 1 -r 4");
      assertRefused("gofka-before-change", kubernetes.tryHelm(upgrade("gofka", count(3))));
      assertContains("[wide] have more than 3 replicas", kubernetes.log("gofka-before-change"));
      assertEquals("[0, 1, 2, 3, 4]", members());
      kubernetes.exec("gofka-0", "gofka topics delete wide --yes");

      assertRefused(
          "gofka-before-change",
          kubernetes.tryHelm(upgrade("gofka", count(5) + "controllers: {count: 5}")));
      assertContains(
          "can't change to \"5 combined controllers", kubernetes.log("gofka-before-change"));

      // The hook removes broker 4, but the guard stops an upgrade that goes further without hooks.
      runFirstHookAlone(count(4));
      assertEquals("[0, 1, 2, 3]", members());
      kubernetes.awaitEvent("gofka-4 is not ready", 1);
      assertRefused(
          "are not removed yet",
          kubernetes.tryHelm(
              "upgrade", "gofka", Chart.FOLDER, "-f", Chart.file(count(3)), "--no-hooks"));
      assertEquals(List.of(), stops());

      kubernetes.helm("rollback", "gofka", "1");
      assertEquals("[0, 1, 2, 3, 4]", members());
      assertEquals(List.of("gofka-4 has stopped with code 143"), stops());
      load.endAndCheck();
    }
  }

  /** Under names that Helm doesn't use, and with the second Job suspended. */
  private void runFirstHookAlone(String values) {
    api.apply(
        Chart.text("gofka", values, "--show-only=templates/hooks.yaml")
            .replaceAll("gofka-(hooks|before-change|after-change)", "alone-$1")
            .replace("backoffLimit: 2", "suspend: true"));
    kubernetes.awaitJob("alone-before-change");
  }

  /** Applies the chart as a user without Helm's hooks does. */
  private ForkedProcess.Result applyTemplate(String values) {
    api.kubectl("delete", "job", "--selector=app.kubernetes.io/instance=gofka");
    return api.tryApply(Chart.text("gofka", values, "--skip-tests"));
  }

  @Test
  void renderedChartKeepsItsSecretsAndShrinksOnlyAfterTheRemoval() throws IOException {
    // Argo CD runs the hook for upgrades also before anything is installed.
    runFirstHookAlone(Chart.SECURED);
    assertContains("The cluster is new.", kubernetes.log("alone-before-change"));

    assertEquals(0, applyTemplate(count(4)).exitCode());
    kubernetes.awaitRollout("gofka", 4);
    kubernetes.awaitJob("gofka-after-change");
    String secrets = secrets();
    try (var load = new PodLoad(kubernetes, PLAIN)) {
      load.awaitProgress();
      assertRefused("are not removed yet", applyTemplate(count(3)));
      kubernetes.awaitJob("gofka-before-change");
      assertEquals(List.of(), stops());
      assertEquals(0, applyTemplate(count(3)).exitCode());
      kubernetes.awaitJob("gofka-after-change");
      load.endAndCheck();
    }
    assertEquals("[0, 1, 2]", members());
    assertEquals(secrets, secrets());
  }

  @Test
  void runningClusterSwitchesTlsOnWithoutLosingARecord() throws IOException {
    kubernetes.helm(upgrade("gofka", "{}"));
    kubernetes.createCertificate("gofka.orders.svc", "*.gofka-nodes.orders.svc");
    kubernetes.exec("gofka-0", "gofka topics create orders; echo kept | gofka produce orders");
    try (var load = new PodLoad(kubernetes, PLAIN)) {
      load.awaitProgress();
      kubernetes.helm(
          upgrade("gofka", "tls: {secret: kafka-tls, clients: false, required: false}"));
      load.awaitProgress();
      kubernetes.helm(upgrade("gofka", "tls: {secret: kafka-tls, clients: false}"));
      load.endAndCheck();
    }

    kubernetes.helm(upgrade("gofka", Chart.SECURED));

    assertEquals("kept", kubernetes.exec("gofka-2", "gofka consume orders"));
  }

  @Test
  void reinstallKeepsRecordsAndSecretsAndCanSwitchTlsOn() {
    String separate = "controllers: {separate: true}\n";
    kubernetes.helm(upgrade("gofka", separate));
    kubernetes.exec("gofka-0", "gofka topics create orders; echo kept | gofka produce orders");
    String secrets = secrets();
    kubernetes.createCertificate(
        "gofka.orders.svc", "*.gofka-nodes.orders.svc", "*.gofka-controllers.orders.svc");
    String secured =
        separate
            + """
    tls: {secret: kafka-tls}
    logins: {enabled: true, oauth: {issuer: "https://absent.orders.svc", audience: kafka}}
    ingress: {host: kafka.example.com}
    singleSignOn: {clientId: kafka-page}
    external: {type: NodePort, domain: kafka.example.com}
    """;
    assertRefused("gofka-before-change", kubernetes.tryHelm(upgrade("gofka", secured)));

    kubernetes.helm("uninstall", "gofka");
    Await.slowlyUntil(
        () -> "the pods have gone",
        () ->
            api.kubectl("get", "pods", "--selector=apps.kubernetes.io/pod-index", "-o=name")
                .isEmpty());
    assertRefused("gofka-before-change", kubernetes.tryHelm(upgrade("gofka", secured + count(2))));
    assertContains("Install with 3 brokers", kubernetes.log("gofka-before-change"));
    assertEquals("", api.kubectl("get", "statefulsets", "-o=name"));
    kubernetes.helm(upgrade("gofka", secured));

    assertContains("LOGIN_OAUTH_PAGE_CLIENT_ID", kubernetes.log("gofka-0"));
    assertEquals("kept", kubernetes.exec("gofka-2", "gofka consume orders"));
    assertEquals(secrets, secrets());
    assertContains(
        "EXTERNAL://gofka-1.kafka.example.com:"
            + api.field("service/gofka-1", ".spec.ports[0].nodePort"),
        kubernetes.exec("gofka-1", "gofka configs broker 1 --all --json"));
    assertRefused(
        "login", kubernetes.tryExec("gofka-1", "unset GOFKA_USER GOFKA_PASSWORD; gofka topics"));
  }

  @Test
  void twoReleasesInANamespaceAreTwoClustersWhoseRegistriesTakeSchemas() {
    kubernetes.helm(upgrade("gofka", "{}"));
    kubernetes.helm(upgrade("blue", count(1) + "controllers: {count: 1}"));

    assertEquals("[0, 1, 2]", members());
    assertEquals(1, brokers("blue-gofka-0").size());
    kubernetes.exec(
        "blue-gofka-0",
        "echo '\"string\"' > /tmp/a.avsc; gofka schemas register a-value /tmp/a.avsc --registry http://gofka:8080/registry");
    assertContains("a-value", kubernetes.exec("gofka-1", "gofka schemas"));
    assertFalse(kubernetes.exec("blue-gofka-0", "gofka schemas").contains("a-value"));
    String delete =
        "exec 3<> /dev/tcp/gofka/8080; printf 'DELETE /api/v1/topics/_schemas HTTP/1.0\\r\\nHost: localhost\\r\\n\\r\\n' >&3; cat <&3";
    assertContains("This page only shows figures", kubernetes.exec("blue-gofka-0", delete));
    kubernetes.helm("test", "blue");
  }
}
