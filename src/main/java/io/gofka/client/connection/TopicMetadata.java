package io.gofka.client.connection;

import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.RefreshPlan.Batch;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Function;

/**
 * Asks for topics when {@link RefreshPlan} says so, one request at a time, and again before their
 * metadata gets too old. Confined to the client's event loop.
 */
final class TopicMetadata {
  private static final long NO_TIMER = -1;

  /** Brokers before Kafka 2.4 tell stale leader epochs during a reassignment (KAFKA-9212). */
  private static final int FIRST_VERSION_WITH_RELIABLE_EPOCHS = 9;

  private final ClientLoop loop;
  private final ClientSettings settings;
  private final Function<Call<MetadataResponse>, Future<MetadataResponse>> cluster;
  private final TopicCache topics = new TopicCache();
  private final RefreshPlan plan;
  private Map<String, Promise<TopicLayout>> waiting = new HashMap<>();
  private Promise<Void> waitingForNodes = Promise.promise();
  private boolean isAsking;
  private int askedVersion;
  private boolean isClosed;
  private long nextRequest = NO_TIMER;
  private long nextRequestMs;
  private long nextAging = NO_TIMER;

  /**
   * @param cluster sends a request to any node
   */
  TopicMetadata(
      ClientLoop loop,
      ClientSettings settings,
      Random random,
      Function<Call<MetadataResponse>, Future<MetadataResponse>> cluster) {
    this.loop = loop;
    this.settings = settings;
    this.cluster = cluster;
    this.plan = new RefreshPlan(settings.retries(), random);
  }

  TopicCache topics() {
    return topics;
  }

  /** Completes with an answer that was asked for after this call. */
  Future<TopicLayout> refresh(String name, boolean create) {
    if (isClosed) {
      return Future.failedFuture(Connector.closed());
    }
    plan.want(name, create);
    Promise<TopicLayout> answer = waiting.computeIfAbsent(name, first -> Promise.promise());
    schedule();
    return answer.future();
  }

  /** The same, however recently it was asked for. */
  Future<TopicLayout> refreshNow(String name) {
    plan.endPause(name);
    return refresh(name, false);
  }

  /** The same for the addresses of the nodes and the id of the active controller. */
  Future<Void> refreshNodes() {
    if (isClosed) {
      return Future.failedFuture(Connector.closed());
    }
    plan.wantNodes();
    schedule();
    return waitingForNodes.future();
  }

  private void schedule() {
    OptionalLong pauseMs = plan.pauseMs(nowMs());
    if (isAsking || isClosed || pauseMs.isEmpty()) {
      return;
    }
    long dueMs = nowMs() + pauseMs.getAsLong();
    if (nextRequest != NO_TIMER && nextRequestMs <= dueMs) {
      return;
    }
    loop.vertx().cancelTimer(nextRequest);
    nextRequestMs = dueMs;
    // Even without a pause, so that everything that this turn of the event loop wants goes
    // together.
    nextRequest = loop.vertx().setTimer(Math.max(1, pauseMs.getAsLong()), due -> send());
  }

  private void send() {
    nextRequest = NO_TIMER;
    Batch batch = plan.begin(nowMs());
    Map<String, Promise<TopicLayout>> asked = new HashMap<>();
    batch.topics().stream()
        .filter(waiting::containsKey)
        .forEach(name -> asked.put(name, waiting.remove(name)));
    Promise<Void> askedForNodes = waitingForNodes;
    waitingForNodes = Promise.promise();
    isAsking = true;
    cluster
        .apply(notingVersion(request(batch.topics(), batch.create())))
        .onComplete(
            answer -> {
              isAsking = false;
              if (answer.succeeded()) {
                answer.result().topics().forEach(topic -> take(topic, asked));
                askedForNodes.complete();
                scheduleAging();
              } else {
                askedForNodes.fail(answer.cause());
              }
              Throwable missing = answer.succeeded() ? missing() : answer.cause();
              asked.values().forEach(promise -> promise.tryFail(missing));
              schedule();
            });
  }

  private Call<MetadataResponse> notingVersion(Call<MetadataResponse> call) {
    return new Call<>(
        call.key(),
        version -> {
          askedVersion = version;
          return call.request().apply(version);
        },
        call.response());
  }

  private static ClientException missing() {
    return new ClientException(Kind.UNREADABLE, "the metadata lacks a topic that was asked for");
  }

  private static String message(String topic, ErrorCode error) {
    return error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
        ? "there is no topic " + topic
        : "topic " + topic + ": " + error;
  }

  private void take(MetadataResponseTopic answer, Map<String, Promise<TopicLayout>> asked) {
    Promise<TopicLayout> promise = asked.getOrDefault(answer.name(), Promise.promise());
    ErrorCode error = ErrorCode.of(answer.errorCode());
    if (error != ErrorCode.NONE) {
      if (error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
        topics.remove(answer.name());
      }
      promise.tryFail(new ApiException(error, message(answer.name(), error)));
      return;
    }
    if (askedVersion < FIRST_VERSION_WITH_RELIABLE_EPOCHS) {
      answer.partitions().forEach(partition -> partition.leaderEpoch(-1));
    }
    try {
      promise.tryComplete(topics.put(TopicLayout.of(answer), nowMs()));
    } catch (ClientException unreadable) {
      promise.tryFail(unreadable);
    }
  }

  /**
   * @param topics null for all
   */
  static Call<MetadataResponse> request(Collection<String> topics, boolean create) {
    return new Call<>(
        ApiKey.METADATA,
        version ->
            new MetadataRequest()
                .allowAutoTopicCreation(create || version < 4) // Older versions always allow it.
                .topics(
                    topics == null
                        ? null
                        : topics.stream()
                            .map(name -> new MetadataRequestTopic().name(name))
                            .toList()),
        MetadataResponse.class);
  }

  /** Topics that weren't used since the last time are forgotten. */
  private void scheduleAging() {
    if (nextAging != NO_TIMER || isClosed) {
      return;
    }
    int ageMs = settings.metadataMaxAgeMs();
    nextAging =
        loop.vertx()
            .setTimer(
                ageMs,
                old -> {
                  nextAging = NO_TIMER;
                  topics.usedSince(nowMs() - ageMs).forEach(name -> plan.want(name, false));
                  plan.wantNodes();
                  schedule();
                });
  }

  void close() {
    isClosed = true;
    loop.vertx().cancelTimer(nextRequest);
    loop.vertx().cancelTimer(nextAging);
    waiting.values().forEach(promise -> promise.fail(Connector.closed()));
    waiting = Map.of();
    waitingForNodes.tryFail(Connector.closed());
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }
}
