package io.gofka.node.metrics;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.network.NetworkAddresses;
import io.gofka.broker.network.NetworkAddresses.NodeParts;
import io.gofka.common.Clock;
import io.gofka.common.DiskHealth;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.dashboard.admission.Admission;
import io.gofka.log.message.FindOpenTransactions.Found;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.MeasureLogs.Condition;
import io.gofka.log.message.MeasureLogs.DirectoryMeasures;
import io.gofka.log.message.MeasureLogs.LogMeasures;
import io.gofka.log.message.MeasureLogs.ReplicaMeasures;
import io.gofka.log.message.MeasureLogs.SyncMeasures;
import io.gofka.log.replica.LeadershipClaim.Verdict;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.metadata.command.AskToStop;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.image.BrokerLease;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.node.TestVertx;
import io.gofka.node.metrics.MetricsVerticle.Parts;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.disk.watch.DiskAddresses;
import io.gofka.platform.disk.watch.DiskStates;
import io.gofka.support.Hang;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MetricsVerticleTest {
  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final MetricsVerticle verticle =
      new MetricsVerticle(bus, new Admission(), new HttpSettings("127.0.0.1", 0));
  private volatile boolean offline;
  private volatile Verdict verdict = Verdict.CONFIRMED;

  @BeforeEach
  void start() throws Exception {
    await(vertx.deployVerticle(verticle));
    await(
        verticle.serve(
            new Parts(
                1,
                Optional.empty(),
                request -> false,
                Optional.empty(),
                groups -> Future.succeededFuture(List.of()),
                () -> Future.succeededFuture(Optional.empty()),
                image -> Optional.empty())));
  }

  /** One log shard that answers, in a node without listeners. */
  private void serveShard() throws Exception {
    NodeParts parts = new NodeParts(1, 0);
    Future<Found> none = Future.succeededFuture(new Found(List.of(), 0, 0));
    await(on(() -> bus.serve(LogAddresses.LOG_OPEN_TRANSACTIONS.at(0), query -> none)));
    await(on(() -> bus.serve(NetworkAddresses.NODE_PARTS, query -> Future.succeededFuture(parts))));
    await(
        on(
            () ->
                bus.serve(
                    LogAddresses.LOG_MEASURE.at(0), query -> Future.succeededFuture(measures()))));
  }

  private Future<Void> on(Supplier<Future<Void>> action) {
    Promise<Void> done = Promise.promise();
    vertx.getOrCreateContext().runOnContext(v -> action.get().onComplete(done));
    return done.future();
  }

  private LogMeasures measures() {
    var directory =
        new DirectoryMeasures(
            "/data", offline, Map.of(Condition.SERVING, 7), 42, SyncMeasures.NONE);
    return new LogMeasures(List.of(directory), false, 0, 99, ReplicaMeasures.NONE);
  }

  private HttpResponse<String> ask(String method, String path) throws Exception {
    return ask(verticle, method, path);
  }

  private static HttpResponse<String> ask(MetricsVerticle server, String method, String path)
      throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + server.actualPort() + path);
    var request =
        HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.noBody()).build();
    return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
  }

  @Test
  void metricsAreWhatTheShardsSay() throws Exception {
    serveShard();
    var answer = ask("GET", "/metrics");
    assertEquals(200, answer.statusCode());
    assertEquals(
        MetricsText.CONTENT_TYPE, answer.headers().firstValue("Content-Type").orElseThrow());
    String serving = "gofka_log_partitions{directory=\"/data\",state=\"serving\"} 7";
    assertTrue(answer.body().lines().anyMatch(serving::equals), answer.body());
  }

  @Test
  void onlyABrokerHasMetricsOfShareGroups() throws Exception {
    serveShard();
    assertFalse(ask("GET", "/metrics").body().contains("gofka_share_"));
    var shares = Future.succeededFuture(ShareMetricsTest.EXAMPLE.shards().get(0));
    await(on(() -> bus.serve(ShareAddresses.SHARE_MEASURE.at(0), query -> shares)));
    assertTrue(ask("GET", "/metrics").body().contains("gofka_share_delivered_records_total 20\n"));
  }

  @Test
  void nodeIsReadyUnlessADirectoryIsOffline() throws Exception {
    serveShard();
    assertEquals(200, ask("GET", "/health/ready").statusCode());
    offline = true;
    var answer = ask("GET", "/health/ready");
    assertEquals(503, answer.statusCode());
    assertEquals("offline: /data\n", answer.body());
    assertEquals(200, ask("GET", "/health/live").statusCode());
  }

  @Test
  void brokerThatIsFencedOrHasLostTheControllersIsLiveButNotReady() throws Exception {
    serveShard();
    long nowMs = Clock.SYSTEM.nowMs();
    assertEquals(200, readiness(BrokerLease.ENDLESS).statusCode());
    var fenced = readiness(BrokerLease.NONE);
    assertEquals(503, fenced.statusCode());
    assertTrue(fenced.body().contains("fenced"), fenced.body());
    assertEquals(200, readiness(new BrokerLease(nowMs + 600_000)).statusCode());
    var over = readiness(new BrokerLease(nowMs));
    assertEquals(503, over.statusCode());
    assertTrue(over.body().contains("no connection to the controllers"), over.body());
    assertEquals(200, ask("GET", "/health/live").statusCode());
  }

  @Test
  void brokerThatHasLostTheControllersIsReadyAsLongAsItCertainlyLeads() throws Exception {
    serveShard();
    await(
        on(
            () ->
                bus.serve(
                    ReplicaAddresses.CONFIRM_ALL_LEADERSHIPS,
                    all -> Future.succeededFuture(verdict))));
    long nowMs = Clock.SYSTEM.nowMs();
    assertEquals(503, readiness(BrokerLease.NONE).statusCode());
    bus.announce(ImageAddresses.BROKER_LEASE, new BrokerLease(nowMs));
    assertEquals(200, readyAnswer(200).statusCode());
    verdict = Verdict.UNCONFIRMED;
    assertEquals(503, ask("GET", "/health/ready").statusCode());
    verdict = Verdict.SUPERSEDED;
    var superseded = ask("GET", "/health/ready");
    assertEquals(503, superseded.statusCode());
    assertTrue(superseded.body().contains("taken over partitions"), superseded.body());
  }

  /** What is announced on a node is heard in order, though by a moment later. */
  private HttpResponse<String> readiness(BrokerLease lease) throws Exception {
    bus.announce(ImageAddresses.BROKER_LEASE, lease);
    return readyAnswer(lease.isOver(Clock.SYSTEM.nowMs()) ? 503 : 200);
  }

  private HttpResponse<String> readyAnswer(int expected) throws Exception {
    long deadline = System.nanoTime() + Hang.LIMIT.toNanos();
    var answer = ask("GET", "/health/ready");
    while (answer.statusCode() != expected && System.nanoTime() < deadline) {
      answer = ask("GET", "/health/ready");
    }
    return answer;
  }

  private void serveDisk(DiskHealth health) throws Exception {
    var disks = new DiskStates(new TreeMap<>(Map.of("/data", health)), "/data");
    await(on(() -> bus.serve(DiskAddresses.DISK_STATES, asked -> Future.succeededFuture(disks))));
  }

  @ParameterizedTest
  @EnumSource(names = {"HUNG", "CRAWLING"})
  void metricsAndReadinessNameAStalledDiskThatBlocksAShard(DiskHealth health) throws Exception {
    serveShard();
    await(on(() -> bus.withdraw(LogAddresses.LOG_MEASURE.at(0))));
    Promise<LogMeasures> never = Promise.promise();
    await(on(() -> bus.serve(LogAddresses.LOG_MEASURE.at(0), query -> never.future())));
    serveDisk(health);
    var metrics = ask("GET", "/metrics");
    assertEquals(200, metrics.statusCode());
    assertTrue(metrics.body().contains("gofka_directory_stalled{directory=\"/data\"} 1\n"));
    var ready = ask("GET", "/health/ready");
    assertEquals(503, ready.statusCode());
    assertEquals("the disk of /data " + health.predicate() + "\n", ready.body());
  }

  @Test
  void brokerWhoseDiskCrawlsIsReadyUntilItIsFenced() throws Exception {
    serveShard();
    serveDisk(DiskHealth.CRAWLING);
    assertEquals(200, readiness(BrokerLease.ENDLESS).statusCode());
    assertTrue(readiness(BrokerLease.NONE).body().startsWith("the disk of /data is stalled"));
  }

  @Test
  void nodeWhoseShardsDoNotAnswerIsLiveButNotReady() throws Exception {
    assertEquals(200, ask("GET", "/health/live").statusCode());
    assertEquals(503, ask("GET", "/health/ready").statusCode());
    assertEquals(503, ask("GET", "/metrics").statusCode());
  }

  @Test
  void nodeThatIsStartingIsLiveButNotReady() throws Exception {
    MetricsVerticle starting =
        new MetricsVerticle(bus, new Admission(), new HttpSettings("127.0.0.1", 0));
    await(vertx.deployVerticle(starting));
    assertEquals(200, ask(starting, "GET", "/health/live").statusCode());
    for (String path : List.of("/health/ready", "/metrics", "/")) {
      HttpResponse<String> answer = ask(starting, "GET", path);
      assertEquals(503, answer.statusCode(), path);
      assertEquals("the node is starting\n", answer.body());
    }
  }

  @Test
  void whoeverStopsTheNodeWaitsUntilItMay() throws Exception {
    await(
        on(
            () ->
                bus.serve(
                    CommandAddresses.BEFORE_STOP,
                    wait ->
                        Future.succeededFuture(
                            new AskToStop.Answer(wait.maxWaitMs() < 240_000 ? "too early" : "")))));
    assertEquals(200, ask("GET", "/health/before-stop?seconds=240").statusCode());
    var refused = ask("GET", "/health/before-stop");
    assertEquals(503, refused.statusCode());
    assertEquals("the node should not stop yet: too early\n", refused.body());
    for (String mistake : List.of("", "0", "-1", "301", "4m", "99999999999")) {
      var answer = ask("GET", "/health/before-stop?seconds=" + mistake);
      assertEquals(400, answer.statusCode(), mistake);
      assertEquals("seconds must be a whole number from 1 to 300\n", answer.body());
    }
  }

  @Test
  void browsersAndProxiesOnThisMachineTakeNoPermit() throws Exception {
    await(
        on(
            () ->
                bus.serve(
                    CommandAddresses.BEFORE_STOP,
                    wait -> Future.succeededFuture(new AskToStop.Answer(wait.kind().name())))));
    URI uri = URI.create("http://127.0.0.1:" + verticle.actualPort() + "/health/before-stop");
    var kinds =
        Map.of(
            List.of("User-Agent", "curl/8"), "PERMIT",
            List.of("User-Agent", "Mozilla/5.0"), "ADVICE",
            List.of("X-Forwarded-For", "192.0.2.1"), "ADVICE");
    for (var kind : kinds.entrySet()) {
      var request = HttpRequest.newBuilder(uri).header(kind.getKey().get(0), kind.getKey().get(1));
      assertEquals(
          "the node should not stop yet: " + kind.getValue() + "\n",
          HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString()).body());
    }
  }

  @Test
  void otherPathsAndMethodsAreRefused() throws Exception {
    assertEquals(404, ask("GET", "/").statusCode());
    assertEquals(405, ask("POST", "/metrics").statusCode());
    assertEquals("", ask("HEAD", "/health/live").body());
  }

  /** A check with a mistaken address must fail, and not find the page of the dashboard. */
  @Test
  void besideMetricsAndHealthThereIsNoPage() throws Exception {
    MetricsVerticle withPage =
        new MetricsVerticle(bus, new Admission(), new HttpSettings("127.0.0.1", 0));
    await(vertx.deployVerticle(withPage));
    await(
        withPage.serve(
            new Parts(
                1,
                Optional.empty(),
                request -> false,
                Optional.of(request -> request.response().end("page")),
                groups -> Future.succeededFuture(List.of()),
                () -> Future.succeededFuture(Optional.empty()),
                image -> Optional.empty())));
    for (String path : List.of("/health", "/health/", "/healthz", "/health/x", "/metrics/")) {
      for (MetricsVerticle server : List.of(verticle, withPage)) {
        HttpResponse<String> answer = ask(server, "GET", path);
        assertEquals(404, answer.statusCode(), path);
        assertEquals(
            "not found; there are /metrics, /health/live, /health/ready and /health/before-stop\n",
            answer.body());
        assertEquals(405, ask(server, "POST", path).statusCode(), path);
      }
    }
    assertEquals("page", ask(withPage, "POST", "/topics/health").body());
    assertEquals(405, ask(verticle, "POST", "/topics/health").statusCode());
  }
}
