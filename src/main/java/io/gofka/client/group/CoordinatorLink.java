package io.gofka.client.group;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.NodeConnections;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.FindCoordinatorRequest;
import io.gofka.protocol.message.FindCoordinatorResponse;
import io.gofka.protocol.message.FindCoordinatorResponse.Coordinator;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;

/**
 * Sends requests to the coordinator of a group or a transactional id, which is looked for when it
 * isn't known. A node that doesn't answer is looked for again, too: another one may have taken
 * over.
 *
 * <p>Has two connections: JoinGroup and SyncGroup wait at the coordinator for other members, and
 * must not hold back heartbeats and commits.
 */
public final class CoordinatorLink {
  private static final byte GROUP = 0;
  private static final byte TRANSACTION = 1;

  private final Cluster cluster;
  private final String key;
  private final byte keyType;
  private final NodeConnections prompt;
  private final NodeConnections patient;
  private boolean isClosed;
  private Future<Integer> coordinator = Future.failedFuture("not looked for yet");

  public CoordinatorLink(Cluster cluster, String group) {
    this(cluster, group, GROUP, cluster.connections());
  }

  /** The link to a group's coordinator over {@link Cluster#adminConnections}. */
  public static CoordinatorLink forAdmin(Cluster cluster, String group) {
    return new CoordinatorLink(cluster, group, GROUP, cluster.adminConnections());
  }

  /** The link to a transaction coordinator. */
  public static CoordinatorLink ofTransactionalId(Cluster cluster, String id) {
    return new CoordinatorLink(cluster, id, TRANSACTION, cluster.connections());
  }

  private CoordinatorLink(Cluster cluster, String key, byte keyType, NodeConnections prompt) {
    this.cluster = cluster;
    this.key = key;
    this.keyType = keyType;
    this.prompt = prompt;
    this.patient = cluster.connections();
  }

  /** For requests that the coordinator answers at once. */
  public <R extends ApiMessage> Future<R> send(Call<R> call) {
    return send(prompt, call);
  }

  /** A node that has stopped silently must not keep a member from asking another one in time. */
  public <R extends ApiMessage> Future<R> sendWithin(int timeoutMs, Call<R> call) {
    Vertx vertx = cluster.loop().vertx();
    long timer = vertx.setTimer(timeoutMs, late -> reconnect());
    return send(call).onComplete(answered -> vertx.cancelTimer(timer));
  }

  /** For requests that wait for other members. */
  <R extends ApiMessage> Future<R> sendPatiently(Call<R> call) {
    return send(patient, call);
  }

  @SuppressWarnings("ReferenceEquality") // A later lookup is another object.
  private <R extends ApiMessage> Future<R> send(NodeConnections connections, Call<R> call) {
    if (coordinator.failed()) {
      coordinator = find();
    }
    Future<Integer> asked = coordinator;
    return asked
        .compose(nodeId -> connections.send(nodeId, call))
        .onFailure(
            cause -> {
              if (cause instanceof ClientException && asked == coordinator) {
                forget();
              }
            });
  }

  /** Completes when the coordinator is known. Nothing is sent to it. */
  public Future<Void> locate() {
    if (coordinator.failed()) {
      coordinator = find();
    }
    return coordinator.mapEmpty();
  }

  /** Another node is the coordinator now. */
  public void forget() {
    if (coordinator.isComplete()) {
      coordinator = Future.failedFuture("it has moved");
    }
  }

  private Future<Integer> find() {
    return cluster
        .ask(
            new Call<>(
                ApiKey.FIND_COORDINATOR,
                version ->
                    version < 4
                        ? new FindCoordinatorRequest().key(key).keyType(keyType)
                        : new FindCoordinatorRequest()
                            .keyType(keyType)
                            .coordinatorKeys(List.of(key)),
                FindCoordinatorResponse.class))
        .map(this::nodeId);
  }

  private int nodeId(FindCoordinatorResponse response) {
    Coordinator found =
        response.coordinators().stream()
            .findFirst()
            .orElseGet(
                () -> // Until version 3, the answer is in the response itself.
                new Coordinator()
                        .errorCode(response.errorCode())
                        .errorMessage(response.errorMessage())
                        .nodeId(response.nodeId())
                        .host(response.host())
                        .port(response.port()));
    ErrorCode error = ErrorCode.of(found.errorCode());
    if (error != ErrorCode.NONE) {
      throw new ApiException(
          error,
          (keyType == GROUP ? "group " : "transactional id ")
              + key
              + (error.retriable() ? " has no coordinator now: " : ": ")
              + error);
    }
    cluster.onNode(found.nodeId(), new HostPort(found.host(), found.port()));
    return found.nodeId();
  }

  /** The coordinator doesn't answer in time: requests without an answer fail. */
  private Future<Void> reconnect() {
    forget();
    return prompt.close();
  }

  /** Closes the connection that is needed for rebalances only. */
  Future<Void> endPatience() {
    return patient.close();
  }

  boolean isClosed() {
    return isClosed;
  }

  public Future<Void> close() {
    isClosed = true;
    return Future.join(prompt.close(), patient.close()).mapEmpty();
  }
}
