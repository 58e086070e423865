package io.gofka.tools.admin;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.TopicSettings;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.gofka.protocol.message.IncrementalAlterConfigsResponse;
import io.gofka.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Limits the rate at which partitions are copied during a move, with Kafka's settings for it
 * (KIP-73): a rate for each broker, and for each topic the replicas that it applies to.
 *
 * <p>As in Kafka, requests about a broker's settings go to that broker, at the address that the
 * cluster has told last. Brokers that have no address or don't answer are skipped, and named in the
 * result.
 */
public final class ReplicationThrottle {
  private static final String LEADER_RATE = "leader.replication.throttled.rate";
  private static final String FOLLOWER_RATE = "follower.replication.throttled.rate";
  private static final String LEADER_REPLICAS = "leader.replication.throttled.replicas";
  private static final String FOLLOWER_REPLICAS = "follower.replication.throttled.replicas";
  private static final byte TOPIC = 2;
  private static final byte BROKER = 4;
  private static final byte SET = 0;
  private static final byte DELETE = 1;

  private static final Set<ErrorCode> GONE =
      Set.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, ErrorCode.BROKER_ID_NOT_REGISTERED);

  private final AdminCalls calls;

  ReplicationThrottle(AdminCalls calls) {
    this.calls = calls;
  }

  /**
   * Limits the rate of moves, and replaces earlier limits for their topics and brokers. Completes
   * with the brokers that could not be reached.
   *
   * @param bytesPerSecond maximum rate at which each broker sends and receives data of these
   *     partitions
   */
  public Uni<Set<Integer>> set(Collection<MovingPartition> moves, long bytesPerSecond) {
    SortedMap<String, SortedSet<String>> sending = new TreeMap<>();
    SortedMap<String, SortedSet<String>> taking = new TreeMap<>();
    Set<Integer> brokers = new TreeSet<>();
    for (MovingPartition move : moves) {
      String topic = move.partition().topic();
      int partition = move.partition().partition();
      move.from().forEach(id -> put(sending, topic, partition + ":" + id));
      move.added().forEach(id -> put(taking, topic, partition + ":" + id));
      brokers.addAll(move.from());
      brokers.addAll(move.added());
    }
    List<AlterConfigsResource> topics = new ArrayList<>();
    sending.forEach(
        (topic, replicas) ->
            topics.add(
                resource(
                    TOPIC,
                    topic,
                    LEADER_REPLICAS,
                    Optional.of(String.join(",", replicas)),
                    FOLLOWER_REPLICAS,
                    Optional.ofNullable(taking.get(topic)).map(all -> String.join(",", all)))));
    return calls
        .cluster()
        .loop()
        .uniWithCause(
            () ->
                alterBrokers(brokers, Optional.of(Long.toString(bytesPerSecond)))
                    .compose(unreached -> alterTopics(topics).map(unreached)));
  }

  private static void put(
      SortedMap<String, SortedSet<String>> replicas, String topic, String replica) {
    replicas.computeIfAbsent(topic, name -> new TreeSet<>()).add(replica);
  }

  /** Whether a topic's throttle names a replica on this broker. */
  public static boolean names(TopicSettings topic, int brokerId) {
    return Stream.of(LEADER_REPLICAS, FOLLOWER_REPLICAS)
        .map(topic.settings()::get)
        .filter(Objects::nonNull)
        .flatMap(replicas -> replicas.setting().value().stream())
        .flatMap(replicas -> Stream.of(replicas.split(",", -1)))
        .anyMatch(replica -> replica.strip().endsWith(":" + brokerId));
  }

  /** Completes with the brokers that could not be reached, which keep their rate. */
  public Uni<Set<Integer>> remove(Collection<String> topics, Collection<Integer> brokers) {
    Optional<String> none = Optional.empty();
    List<AlterConfigsResource> resources = new ArrayList<>();
    for (String topic : new TreeSet<>(topics)) {
      resources.add(resource(TOPIC, topic, LEADER_REPLICAS, none, FOLLOWER_REPLICAS, none));
    }
    return calls
        .cluster()
        .loop()
        .uniWithCause(
            () ->
                alterTopics(resources)
                    .compose(released -> alterBrokers(new TreeSet<>(brokers), none)));
  }

  private Future<Set<Integer>> alterBrokers(Collection<Integer> brokers, Optional<String> rate) {
    Set<Integer> unreached = new TreeSet<>(brokers);
    Future<Void> all = Future.succeededFuture();
    for (int id : brokers) {
      if (calls.cluster().knows(id)) {
        AlterConfigsResource resource =
            resource(BROKER, Integer.toString(id), LEADER_RATE, rate, FOLLOWER_RATE, rate);
        all = all.compose(before -> alterBroker(id, resource, unreached));
      }
    }
    return all.map(unreached);
  }

  private Future<Void> alterBroker(int id, AlterConfigsResource resource, Set<Integer> unreached) {
    return check(
            calls.send(
                id, Call.of(new IncrementalAlterConfigsRequest().resources(List.of(resource)))))
        .onSuccess(altered -> unreached.remove(id))
        .recover(
            cause ->
                cause instanceof ClientException gone && gone.kind() != Kind.UNSUPPORTED
                    ? Future.succeededFuture()
                    : Future.failedFuture(cause));
  }

  private static AlterConfigsResource resource(
      byte type,
      String name,
      String first,
      Optional<String> firstValue,
      String second,
      Optional<String> secondValue) {
    return new AlterConfigsResource()
        .resourceType(type)
        .resourceName(name)
        .configs(List.of(config(first, firstValue), config(second, secondValue)));
  }

  private static AlterableConfig config(String name, Optional<String> value) {
    return new AlterableConfig()
        .name(name)
        .configOperation(value.isPresent() ? SET : DELETE)
        .value(value.orElse(null));
  }

  private Future<Void> alterTopics(List<AlterConfigsResource> topics) {
    return topics.isEmpty()
        ? Future.succeededFuture()
        : check(
            calls.cluster().ask(Call.of(new IncrementalAlterConfigsRequest().resources(topics))));
  }

  /** A topic or a broker that was removed meanwhile needs no throttle. */
  private static Future<Void> check(Future<IncrementalAlterConfigsResponse> altered) {
    return altered.map(
        response -> {
          for (AlterConfigsResourceResponse resource : response.responses()) {
            ErrorCode error = ErrorCode.of(resource.errorCode());
            if (error != ErrorCode.NONE && !GONE.contains(error)) {
              throw new ApiException(
                  error,
                  "the throttle of "
                      + Map.of(TOPIC, "topic ", BROKER, "broker ").get(resource.resourceType())
                      + resource.resourceName()
                      + ": "
                      + AdminCalls.reason(error, resource.errorMessage()));
            }
          }
          return null;
        });
  }
}
