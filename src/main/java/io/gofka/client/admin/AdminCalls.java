package io.gofka.client.admin;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Fault;
import io.gofka.client.connection.NodeConnections;
import io.gofka.client.connection.Remedy;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.internals.Contexts;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What all administrative requests have in common: their connections, further attempts, and errors.
 * Confined to the client's event loop.
 */
public final class AdminCalls {
  /** Time for all attempts, in time-outs of one request: one node that hangs may cost the first. */
  private static final int MAX_TIMEOUTS = 2;

  private static final int RETRY_MS = 20;
  private static final int MAX_RETRY_MS = 1_000;

  /** How long the other brokers may take once one has answered. */
  private static final long MAX_STRAGGLE_MS = 3_000;

  /** With it, Apache Kafka begins the refusal of a request that needs a right on the cluster. */
  private static final String REQUEST_DUMP = "^Request Request\\(processor=.*\\)";

  private final Cluster cluster;
  private final NodeConnections connections;

  AdminCalls(Cluster cluster) {
    this.cluster = cluster;
    this.connections = cluster.adminConnections();
  }

  public Cluster cluster() {
    return cluster;
  }

  /** The connections of all administrative requests, which stay open. */
  public NodeConnections connections() {
    return connections;
  }

  /** How long a node may take for what it does itself. */
  int timeoutMs() {
    return cluster.settings().requestTimeoutMs();
  }

  /** Sends a request once, to this node. */
  public <R extends ApiMessage> Future<R> send(int nodeId, Call<R> call) {
    return connections.send(nodeId, call);
  }

  /** Finds the offsets of all partitions, or fails. */
  public OffsetLookup offsets(boolean readCommitted) {
    return new OffsetLookup(cluster, readCommitted).failingAtFaults();
  }

  /**
   * The first and the end offset of each partition that can be asked. The first offsets are asked
   * for first: in the other order, a first offset could lie behind its end.
   *
   * @param skipped gets the faults of the other partitions
   */
  public Future<OffsetRanges> ranges(
      Collection<TopicPartition> partitions, boolean readCommitted, Consumer<Fault> skipped) {
    OffsetLookup lookup = new OffsetLookup(cluster, readCommitted).skipping(skipped);
    return lookup
        .earliest(partitions)
        .compose(
            starts ->
                lookup
                    .latest(starts.keySet())
                    .map(
                        ends -> {
                          starts.keySet().retainAll(ends.keySet());
                          return new OffsetRanges(starts, ends);
                        }));
  }

  /** The brokers that are running. */
  public Future<List<MetadataResponseBroker>> brokers() {
    return metadata().map(MetadataResponse::brokers);
  }

  /** The answers of the running brokers, without those that are late. Fails if none answers. */
  public <R extends ApiMessage> Future<List<R>> askBrokers(Call<R> call) {
    return brokers()
        .compose(
            brokers -> {
              if (brokers.isEmpty()) {
                throw new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "no broker is running");
              }
              var asked = brokers.stream().map(broker -> send(broker.nodeId(), call)).toList();
              long waitMs = call.waitMs() + MAX_STRAGGLE_MS;
              return Future.any(asked)
                  .compose(first -> Contexts.waitFor(Future.join(asked), waitMs))
                  .map(
                      all -> asked.stream().filter(Future::succeeded).map(Future::result).toList());
            });
  }

  /** Without topics. */
  public Future<MetadataResponse> metadata() {
    return cluster.ask(
        new Call<>(
            ApiKey.METADATA,
            version -> new MetadataRequest().allowAutoTopicCreation(version < 4),
            MetadataResponse.class));
  }

  /**
   * Does something that may safely be done twice, until it succeeds, or fails with an error that
   * another attempt wouldn't cure.
   */
  public <R> Future<R> repeat(ApiKey api, Supplier<Future<R>> attempt) {
    return repeat(api, attempt, cause -> false);
  }

  /** The same, and also after the failures that {@code isRepeated} chooses. */
  <R> Future<R> repeat(ApiKey api, Supplier<Future<R>> attempt, Predicate<Throwable> isRepeated) {
    return repeat(
        attempt,
        isRepeated.or(cause -> isTemporary(api, cause)),
        (long) MAX_TIMEOUTS * timeoutMs());
  }

  /**
   * The same without a time limit.
   *
   * @param goesOn is asked after each temporary failure
   */
  public <R> Future<R> repeatWhile(
      ApiKey api, Supplier<Future<R>> attempt, BooleanSupplier goesOn) {
    return repeat(
        attempt, cause -> isTemporary(api, cause) && goesOn.getAsBoolean(), Long.MAX_VALUE / 2);
  }

  private <R> Future<R> repeat(
      Supplier<Future<R>> attempt, Predicate<Throwable> isRepeated, long limitMs) {
    return cluster.repeat(
        attempt, isRepeated, limitMs, cluster.retryPauses(RETRY_MS, MAX_RETRY_MS));
  }

  private static boolean isTemporary(ApiKey api, Throwable cause) {
    return cause instanceof ApiException refused
        ? Remedy.of(api, refused.errorCode()).isTemporary()
        : cause instanceof ClientException failure && failure.kind().isTemporary();
  }

  /**
   * @param what is refused, for the message
   * @param explanation of the node; null when it gives none
   * @throws ApiException unless the code says that there is no error
   */
  public static void check(short code, String what, String explanation) {
    ErrorCode error = ErrorCode.of(code);
    if (error != ErrorCode.NONE) {
      throw new ApiException(error, what + ": " + reason(error, explanation));
    }
  }

  /** The same where the command tells what is refused. */
  public static void check(short code, String explanation) {
    ErrorCode error = ErrorCode.of(code);
    if (error != ErrorCode.NONE) {
      throw new ApiException(error, reason(error, explanation));
    }
  }

  public static String reason(ErrorCode error, String explanation) {
    return explanation == null
        ? error.toString()
        : explanation.replaceFirst(REQUEST_DUMP, "the request");
  }

  /** The only answer to a question about one thing. */
  public static <T> T single(List<T> answers) {
    if (answers.size() != 1) {
      throw new ClientException(
          Kind.UNREADABLE, "the node gives " + answers.size() + " answers to one question");
    }
    return answers.get(0);
  }

  /** The topic as it is now. Fails with a {@link GofkaException.Refused} when it isn't there. */
  Future<TopicLayout> topic(String name) {
    return existing(name).map(found -> found.orElseThrow(() -> noTopic(name)));
  }

  /** The same; empty when it isn't there. */
  public Future<Optional<TopicLayout>> existing(String name) {
    return cluster
        .refresh(name)
        .map(Optional::of)
        .recover(
            cause ->
                cause instanceof ApiException refused
                        && refused.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                    ? Future.succeededFuture(Optional.empty())
                    : Future.failedFuture(cause));
  }

  /**
   * @param planned the topic when a plan was made
   * @throws GofkaException.Refused when there is another one with its name now
   */
  static void requireSame(TopicLayout planned, TopicLayout now) {
    if (!now.id().equals(planned.id())) {
      throw new GofkaException.Refused(
          "topic " + planned.name() + " has been deleted and created again since this was planned",
          null);
    }
  }

  static GofkaException noTopic(String name) {
    return new GofkaException.Refused(
        "there is no topic " + name, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.toString());
  }

  Future<Void> close() {
    return connections.close();
  }
}
