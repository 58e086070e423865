package io.gofka.client.connection;

import io.gofka.client.connection.ClientException.Kind;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.DescribeClusterRequest;
import io.gofka.protocol.message.DescribeQuorumRequest;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Finds out whether a controller answers, before a request is sent that needs it. A broker holds
 * such a request until its timeout, and then nobody knows whether it was carried out.
 *
 * <p>The check needs Describe on the cluster. It passes for other users, and in clusters with
 * ZooKeeper. Confined to the client's event loop.
 */
final class ControllerCheck {
  /** Without the requests of a running reassignment, which must outlast an election. */
  static final Set<ApiKey> NEEDED_BY =
      EnumSet.of(
          ApiKey.CREATE_TOPICS,
          ApiKey.DELETE_TOPICS,
          ApiKey.CREATE_PARTITIONS,
          ApiKey.CREATE_ACLS,
          ApiKey.DELETE_ACLS,
          ApiKey.ALTER_CLIENT_QUOTAS,
          ApiKey.ALTER_USER_SCRAM_CREDENTIALS,
          ApiKey.DESCRIBE_QUORUM,
          ApiKey.UPDATE_FEATURES,
          ApiKey.UNREGISTER_BROKER,
          ApiKey.UNREGISTER_CONTROLLER,
          ApiKey.ALTER_USER_GROUPS,
          ApiKey.ALTER_MIRROR,
          ApiKey.ELECT_BY_LOGS,
          ApiKey.CLAIM_BUCKET);

  /** The bit of the operation Describe among the authorized operations. */
  private static final int MAY_DESCRIBE = 1 << 8;

  /** So long, a passed check also counts for further requests. */
  private static final int VALID_MS = 1_000;

  private final ClientLoop loop;
  private final AnyNode any;
  private final Connector connector;
  private Future<Void> last = Future.failedFuture("not checked yet");
  private long lastMs;

  ControllerCheck(ClientLoop loop, AnyNode any, Connector connector) {
    this.loop = loop;
    this.any = any;
    this.connector = connector;
  }

  /** Fails with {@link Fault#noController}, or because no broker answers. */
  Future<Void> run(int patienceMs) {
    if (last.failed() || (last.succeeded() && Clock.SYSTEM.nowMs() - lastMs >= VALID_MS)) {
      last =
          mayAsk()
              .compose(
                  may ->
                      may
                          ? any.connect().compose(open -> ask(open.address(), patienceMs))
                          : Future.<Void>succeededFuture())
              .andThen(done -> lastMs = Clock.SYSTEM.nowMs());
    }
    return last;
  }

  /** A refused DescribeQuorum would appear in the audit log. */
  private Future<Boolean> mayAsk() {
    return any.send(Call.of(new DescribeClusterRequest().includeClusterAuthorizedOperations(true)))
        .map(
            answer ->
                answer.errorCode() == 0
                    && (answer.clusterAuthorizedOperations() & MAY_DESCRIBE) != 0)
        .recover(
            cause ->
                cause instanceof ClientException failure && failure.kind() == Kind.UNSUPPORTED
                    ? Future.succeededFuture(false)
                    : Future.failedFuture(cause));
  }

  /** Asks twice: the first question may have gone to a controller that is being replaced. */
  private Future<Void> ask(HostPort broker, int patienceMs) {
    Promise<Void> result = Promise.promise();
    askOnce(
        broker,
        patienceMs * 3 / 5,
        result,
        () ->
            askOnce(
                broker,
                patienceMs * 2 / 5,
                result,
                () -> result.tryFail(Fault.noController().failure())));
    return result.future();
  }

  /**
   * On a connection of its own, because a waiting request holds up the requests behind it.
   *
   * @param waitMs counts from the moment of sending, so that a slow broker isn't taken for a
   *     missing controller
   */
  private void askOnce(HostPort broker, int waitMs, Promise<Void> result, Runnable ifLate) {
    var log = new DescribeQuorumRequest.TopicData().topicName("__cluster_metadata");
    log.partitions().add(new DescribeQuorumRequest.PartitionData());
    var call = Call.of(new DescribeQuorumRequest().topics(List.of(log)));
    connector
        .open(broker)
        .compose(
            connection -> {
              long timer = loop.vertx().setTimer(waitMs, due -> ifLate.run());
              result
                  .future()
                  .onComplete(
                      done -> {
                        loop.vertx().cancelTimer(timer);
                        connection.close().onFailure(gone -> {}); // It is closed in any case.
                      });
              return connection.send(call);
            })
        .onComplete(
            answer -> {
              if (answer.succeeded()
                  && answer.result().errorCode() == ErrorCode.REQUEST_TIMED_OUT.code()) {
                result.tryFail(Fault.noController().failure());
              } else {
                result.tryComplete(); // Other failures say nothing about the controller.
              }
            });
  }
}
