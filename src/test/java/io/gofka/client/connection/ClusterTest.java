package io.gofka.client.connection;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.ClientSettings.Pauses;
import io.gofka.client.connection.ScriptedCluster.Received;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.gofka.protocol.message.DescribeClusterRequest;
import io.gofka.protocol.message.DescribeClusterResponse;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.system.process.Await;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The client's view of a cluster whose nodes and leaders change. */
@InCi
class ClusterTest {
  private static final int THROTTLE_MS = 200;
  private static final int IDLE_MS = 50;
  private static final int CONNECTIONS = 2_000;
  private static final TopicPartition FIRST = new TopicPartition("t", 0);

  private final Vertx vertx = Vertx.vertx();
  private final ClientLoop loop = new ClientLoop(vertx, vertx.getOrCreateContext());
  private ScriptedCluster nodes;

  @BeforeEach
  void start() throws Exception {
    nodes =
        new ScriptedCluster(
            vertx, 3, (id, asked) -> new DescribeClusterResponse().clusterId("node " + id));
    nodes.create("t", 3);
  }

  @AfterEach
  void stop() throws Exception {
    await(vertx.close());
  }

  private static <T> T await(Future<T> future) throws Exception {
    try {
      long limitMs = LIMIT.toMillis();
      return future.toCompletionStage().toCompletableFuture().get(limitMs, TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      throw (Exception) failed.getCause();
    }
  }

  private <T> T on(Supplier<Future<T>> action) throws Exception {
    return await(loop.call(action));
  }

  private Cluster cluster(HostPort... bootstrap) {
    return new Cluster(loop, List.of(bootstrap), settings(Hang.NEVER_MS, Hang.NEVER_MS));
  }

  private Cluster cluster() {
    return cluster(nodes.addresses().get(0));
  }

  private static Call<DescribeClusterResponse> question() {
    return new Call<>(
        ApiKey.DESCRIBE_CLUSTER,
        version -> new DescribeClusterRequest(),
        DescribeClusterResponse.class);
  }

  private long metadataRequests() {
    long count = 0;
    for (int id = 1; id <= 3; id++) {
      count += nodes.node(id).asked.stream().filter(one -> one.key() == ApiKey.METADATA).count();
    }
    return count;
  }

  @Test
  void bootstrapTriesTheAddressesInTurn() throws Exception {
    HostPort nobody = new HostPort("127.0.0.1", 1);
    Cluster cluster = cluster(nobody, nodes.addresses().get(1));
    assertEquals("node 2", on(() -> cluster.ask(question())).clusterId());
  }

  @Test
  void topicIsAskedForOnceHoweverManyWantIt() throws Exception {
    Cluster cluster = cluster();
    on(
        () -> {
          List<Future<TopicLayout>> all = new ArrayList<>();
          for (int i = 0; i < 100; i++) {
            all.add(cluster.topic("t"));
            all.add(cluster.refresh("t"));
          }
          return Future.all(all);
        });
    assertEquals(1, metadataRequests());
    assertEquals(3, on(() -> cluster.topic("t")).partitions().size());
    assertEquals(1, metadataRequests());
  }

  @Test
  void topicIsAskedForAlsoWhileOthersAreWantedAllTheTime() throws Exception {
    Cluster cluster = cluster();
    Future<TopicLayout> first = loop.call(() -> cluster.refresh("t"));
    loop.run(() -> wantAnotherUntil(first, cluster));
    assertEquals("t", await(first).name());
  }

  private void wantAnotherUntil(Future<?> done, Cluster cluster) {
    if (!done.isComplete()) {
      vertx.setTimer(1, next -> wantAnotherUntil(done, cluster));
      cluster.refresh("other").onFailure(missing -> {});
    }
  }

  @Test
  void topicThatIsNotThereYetIsFoundOnceItIs() throws Exception {
    Cluster cluster = cluster();
    ApiException missing = assertThrows(ApiException.class, () -> on(() -> cluster.topic("later")));
    assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, missing.errorCode());
    assertEquals("there is no topic later", missing.getMessage());
    nodes.create("later", 2);
    assertEquals(2, on(() -> cluster.topic("later")).partitions().size());
  }

  @Test
  void refreshInALoopIsPaced() throws Exception {
    Cluster cluster = cluster();
    long begunMs = System.nanoTime() / 1_000_000;
    for (int i = 0; i < 4; i++) {
      on(() -> cluster.refresh("t"));
    }
    Pauses pauses = ClientSettings.defaults().retries();
    long shortest = (long) (pauses.shortestMs() * (0.5 + 1 + 2));
    assertTrue(System.nanoTime() / 1_000_000 - begunMs >= shortest);
  }

  @Test
  void partitionWithoutALeaderIsKnownAsSuchUntilItHasOne() throws Exception {
    nodes.lead(FIRST, -1);
    Cluster cluster = cluster();
    assertEquals(false, on(() -> cluster.topic("t")).partitions().get(0).hasLeader());
    nodes.lead(FIRST, 2);
    assertEquals(2, on(() -> cluster.refresh("t")).partitions().get(0).leaderId());
    assertEquals(2, on(() -> leader(cluster)));
  }

  @Test
  void changesAreNoticedInTimeAlsoWhenNothingFails() throws Exception {
    Cluster cluster = new Cluster(loop, nodes.addresses(), settings(60_000, 100));
    on(() -> cluster.topic("t"));
    nodes.lead(FIRST, 3);
    Await.until("the new leader", () -> on(() -> leader(cluster)) == 3);
  }

  private static Future<Integer> leader(Cluster cluster) {
    return Future.succeededFuture(cluster.partition(FIRST).orElseThrow().leaderId());
  }

  @Test
  void nodeThatHasMovedIsFoundAgain() throws Exception {
    Cluster cluster = cluster(nodes.addresses().toArray(HostPort[]::new));
    NodeConnections connections = cluster.connections();
    assertEquals("node 3", on(() -> connections.send(3, question())).clusterId());
    nodes.stop(3);
    nodes.start(3);
    String answer = "";
    while (answer.isEmpty()) {
      try {
        answer = on(() -> connections.send(3, question())).clusterId();
      } catch (ClientException notYet) {
        assertTrue(notYet.kind().isTemporary());
      }
    }
    assertEquals("node 3", answer);
  }

  @Test
  void silentNodeHoldsNothingUpThatOthersCanAnswer() throws Exception {
    Cluster cluster = cluster(nodes.addresses().toArray(HostPort[]::new));
    on(() -> cluster.topic("t"));
    nodes.silence(1);
    on(() -> cluster.refresh("t"));
    Cluster another = cluster(nodes.addresses().toArray(HostPort[]::new));
    on(() -> another.topic("t"));
  }

  @Test
  void requestToASilentNodeFailsOnceTheClusterHasGivenItUp() throws Exception {
    Cluster cluster = cluster();
    NodeConnections connections = cluster.connections();
    on(() -> connections.send(3, question()));
    nodes.silence(3);
    nodes.fence(3);
    ClientException gone =
        assertThrows(ClientException.class, () -> on(() -> connections.send(3, question())));
    assertEquals(Kind.DISCONNECTED, gone.kind());
  }

  @Test
  void controllerIsAskedWhereItIs() throws Exception {
    nodes.controller(3);
    Cluster cluster = cluster();
    assertEquals("node 3", on(() -> cluster.askController(question())).clusterId());
  }

  @Test
  void closedClusterRefusesRequests() throws Exception {
    Cluster cluster = cluster();
    on(cluster::connect);
    on(cluster::close);
    ClientException refused =
        assertThrows(ClientException.class, () -> on(() -> cluster.ask(question())));
    assertEquals("the client is closed", refused.getMessage());
  }

  @Test
  void clusterOfTheOldestVersionIsUnderstood() throws Exception {
    nodes.offerAsKafka21();
    nodes.controller(2);
    Cluster cluster = cluster();
    TopicLayout topic = on(() -> cluster.topic("t"));
    assertEquals(
        List.of(1, 2, 3), topic.partitions().stream().map(each -> each.leaderId()).toList());
    assertEquals(new UUID(0, 0), topic.id());
    assertEquals(Set.of("t"), on(cluster::allTopics).keySet());
    ClientException refused =
        assertThrows(ClientException.class, () -> on(() -> cluster.ask(question())));
    assertEquals(Kind.UNSUPPORTED, refused.kind());
  }

  @Test
  void controllerThatHasMovedIsFound() throws Exception {
    nodes =
        new ScriptedCluster(
            vertx,
            3,
            (id, asked) -> {
              ErrorCode error = id == 2 ? ErrorCode.NONE : ErrorCode.NOT_CONTROLLER;
              if (id != 2) {
                nodes.controller(2); // The others learn of it a little late.
              }
              CreateTopicsResponse response = new CreateTopicsResponse();
              response
                  .topics()
                  .add(
                      new CreatableTopicResult()
                          .name("new")
                          .errorCode(error.code())
                          .errorMessage(null));
              return response;
            });
    nodes.offerAsKafka21();
    Cluster cluster = cluster();
    Call<CreateTopicsResponse> create =
        new Call<>(
            ApiKey.CREATE_TOPICS, version -> new CreateTopicsRequest(), CreateTopicsResponse.class);
    assertEquals(0, on(() -> cluster.askController(create)).topics().get(0).errorCode());
    assertEquals(List.of(1, 2), nodes.received.stream().map(Received::nodeId).toList());
  }

  @Test
  void clusterWhoseNodesHaveAllMovedIsFoundByItsConfiguredAddress() throws Exception { // KIP-899
    ScriptedNode entrance = nodes.node(1);
    Cluster cluster = cluster(entrance.address());
    on(() -> cluster.topic("t"));
    for (int id = 1; id <= 3; id++) {
      nodes.stop(id);
    }
    nodes.start(4, entrance.address().port());
    nodes.start(5, 0);
    nodes.create("t", 2);
    assertEquals(
        List.of(4, 5),
        on(() -> cluster.refresh("t")).partitions().stream().map(each -> each.leaderId()).toList());
    NodeConnections connections = cluster.connections();
    assertEquals("node 5", on(() -> connections.send(5, question())).clusterId());
  }

  @Test
  void clientThatIsSentAwayBeginsAgain() throws Exception { // KIP-1102
    nodes.sendAway(1);
    Cluster cluster = cluster(nodes.node(1).address(), nodes.node(2).address());
    assertEquals(3, on(() -> cluster.topic("t")).partitions().size());
  }

  @Test
  void throttledClientHoldsItsRequestsBack() throws Exception { // KIP-219
    long[] answeredMs = {0, 0};
    nodes =
        new ScriptedCluster(
            vertx,
            1,
            (id, asked) -> {
              answeredMs[0] = answeredMs[1];
              answeredMs[1] = Clock.SYSTEM.nowMs();
              return new DescribeClusterResponse().throttleTimeMs(THROTTLE_MS);
            });
    NodeConnections connections = cluster().connections();
    on(() -> connections.send(1, question()));
    on(() -> connections.send(1, question()));
    assertTrue(answeredMs[1] - answeredMs[0] >= THROTTLE_MS);
  }

  @Test
  void idleConnectionsAreClosedAndOpenedWhenTheyAreNeeded() throws Exception {
    Cluster cluster =
        new Cluster(
            loop,
            nodes.addresses(),
            settings(IDLE_MS, ClientSettings.defaults().metadataMaxAgeMs()));
    NodeConnections connections = cluster.connections();
    on(() -> connections.send(3, question()));
    Await.until("no connection", () -> nodes.node(3).connections() == 0);
    on(() -> connections.send(3, question()));
    assertEquals(
        List.of(
            ApiKey.API_VERSIONS,
            ApiKey.DESCRIBE_CLUSTER,
            ApiKey.API_VERSIONS,
            ApiKey.DESCRIBE_CLUSTER),
        nodes.node(3).asked.stream().map(Asked::key).toList());
  }

  @Test
  void connectionsThatWereClosedAreOpenedAgain() throws Exception {
    NodeConnections connections = cluster().connections();
    on(() -> connections.send(1, question()));
    on(connections::close);
    assertEquals("node 1", on(() -> connections.send(1, question())).clusterId());
  }

  @Test
  void thousandsOfConnectionsNeedNoMoreThreadsThanOne() throws Exception {
    Cluster cluster = cluster();
    List<NodeConnections> parts = new ArrayList<>();
    for (int i = 0; i < CONNECTIONS; i++) {
      parts.add(cluster.connections());
    }
    on(() -> parts.get(0).send(1, question()));
    int threads = Thread.activeCount();
    on(() -> Future.all(parts.stream().map(part -> part.send(1, question())).toList()));
    int connections = 0;
    for (int id = 1; id <= 3; id++) { // Any node may have the one for metadata.
      connections += nodes.node(id).connections();
    }
    assertEquals(CONNECTIONS + 1, connections);
    assertTrue(Thread.activeCount() <= threads, "threads besides the event loop");
  }

  /** No request times out, so a test fails if the client waits for a silent node. */
  private static ClientSettings settings(int maxIdleMs, int metadataMaxAgeMs) {
    ClientSettings defaults = ClientSettings.defaults();
    return new ClientSettings(
        "test",
        Hang.NEVER_MS,
        Hang.NEVER_MS,
        defaults.maxInFlight(),
        defaults.maxWaiting(),
        defaults.maxResponseBytes(),
        defaults.reconnects(),
        defaults.backoff(),
        metadataMaxAgeMs,
        defaults.rebootstrapMs(),
        maxIdleMs,
        ClientSecurity.NONE);
  }
}
