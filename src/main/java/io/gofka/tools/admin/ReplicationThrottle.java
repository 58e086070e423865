package io.gofka.tools.admin;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.AdminParts;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Limits the rate at which partitions are copied during a move, with Kafka's settings for it
 * (KIP-73): a rate for each broker, and for each topic the replicas that it applies to. An
 * operator's rate takes precedence, and an operator's list is extended; see {@link ThrottleMarks}.
 *
 * <p>As in Kafka, requests about a broker's settings go to that broker, at the address that the
 * cluster has told last. Brokers that have no address or don't answer are skipped, and named in the
 * result.
 */
public final class ReplicationThrottle {
  private static final byte TOPIC = 2;
  private static final byte BROKER = 4;
  private static final byte SET = 0;
  private static final byte DELETE = 1;

  private static final Set<ErrorCode> GONE =
      Set.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, ErrorCode.BROKER_ID_NOT_REGISTERED);

  /**
   * What {@link #clear} has done.
   *
   * @param unreached brokers that didn't answer, and so keep their rate if they have one
   * @param removed the throttles that no run had set, such as {@code broker 2 NAME=VALUE}
   */
  public record Cleared(Set<Integer> unreached, List<String> removed) {}

  /**
   * The throttle that a topic or a broker has of its own.
   *
   * @param keys the names that its throttle can have
   */
  private record Found(byte type, String name, List<String> keys, Map<String, String> values) {
    boolean isMarked(String key) {
      return values.containsKey(key) && ThrottleMarks.isMarked(key, values.get(key));
    }

    boolean isOperatorsRate(String key) {
      return type == BROKER && values.containsKey(key) && !isMarked(key);
    }

    Optional<String> withoutRun(String key) {
      return type == BROKER
          ? Optional.empty()
          : Optional.ofNullable(values.get(key)).flatMap(ThrottleMarks::ofOperator);
    }

    /** An empty value removes the setting. */
    AlterConfigsResource change(Predicate<String> which, Function<String, Optional<String>> value) {
      return new AlterConfigsResource()
          .resourceType(type)
          .resourceName(name)
          .configs(keys.stream().filter(which).map(key -> config(key, value.apply(key))).toList());
    }
  }

  private final AdminParts parts;
  private final AdminCalls calls;

  ReplicationThrottle(AdminParts parts) {
    this.parts = parts;
    this.calls = parts.calls();
  }

  /**
   * Limits the rate of moves, and replaces the limits of an earlier run for their topics and
   * brokers. Completes with the brokers that could not be reached.
   *
   * @param bytesPerSecond maximum rate at which each broker sends and receives data of these
   *     partitions; a multiple of 1 MiB
   */
  public Uni<Set<Integer>> set(Collection<MovingPartition> moves, long bytesPerSecond) {
    Map<String, List<MovingPartition>> byTopic =
        moves.stream().collect(Collectors.groupingBy(move -> move.partition().topic()));
    Set<Integer> brokers = new TreeSet<>();
    for (MovingPartition move : moves) {
      brokers.addAll(move.from());
      brokers.addAll(move.added());
    }
    Function<Found, AlterConfigsResource> change =
        found ->
            found.change(
                key -> !found.isOperatorsRate(key),
                key ->
                    Optional.of(
                        found.type() == BROKER
                            ? ThrottleMarks.rate(bytesPerSecond)
                            : ThrottleMarks.extended(
                                Optional.ofNullable(found.values().get(key)),
                                replicas(byTopic.get(found.name()), key))));
    return alter(byTopic.keySet(), brokers, all -> all.stream().map(change).toList());
  }

  private static List<String> replicas(List<MovingPartition> moves, String key) {
    return moves.stream()
        .flatMap(
            move ->
                (key.equals(ThrottleMarks.LEADER_REPLICAS) ? move.from() : move.added())
                    .stream().map(id -> move.partition().partition() + ":" + id))
        .toList();
  }

  /**
   * Undoes {@link #set}, and completes with the brokers that could not be reached. It also writes
   * values that seem right already, because a broker of Kafka may not show the throttle yet.
   */
  public Uni<Set<Integer>> remove(Collection<String> topics, Collection<Integer> brokers) {
    return alter(
        topics,
        brokers,
        all ->
            all.stream()
                .map(it -> it.change(key -> !it.isOperatorsRate(key), it::withoutRun))
                .toList());
  }

  /**
   * Removes what runs have left. If there is no such throttle, it removes all other throttles.
   *
   * @param onlyOfRuns whether other throttles stay in any case
   */
  public Uni<Cleared> clear(
      Collection<String> topics, Collection<Integer> brokers, boolean onlyOfRuns) {
    List<String> removed = new ArrayList<>();
    return alter(
            topics,
            brokers,
            all -> {
              if (onlyOfRuns
                  || all.stream().anyMatch(it -> it.keys().stream().anyMatch(it::isMarked))) {
                return all.stream().map(it -> it.change(it::isMarked, it::withoutRun)).toList();
              }
              for (Found it : all) {
                it.values()
                    .forEach(
                        (key, value) ->
                            removed.add(noun(it.type(), it.name()) + " " + key + "=" + value));
              }
              return all.stream()
                  .map(it -> it.change(it.values()::containsKey, key -> Optional.empty()))
                  .toList();
            })
        .map(unreached -> new Cleared(unreached, removed));
  }

  /** Reads the throttles, and makes the changes that follow from them. */
  private Uni<Set<Integer>> alter(
      Collection<String> topics,
      Collection<Integer> brokers,
      Function<List<Found>, List<AlterConfigsResource>> changes) {
    Set<Integer> unreached = new TreeSet<>();
    return calls
        .cluster()
        .loop()
        .uniWithCause(
            () ->
                read(topics, brokers, unreached)
                    .map(changes)
                    .compose(all -> write(all, unreached))
                    .map(unreached));
  }

  private Future<List<Found>> read(
      Collection<String> topics, Collection<Integer> brokers, Set<Integer> unreached) {
    List<Found> found = new ArrayList<>();
    Future<Void> all =
        topics.isEmpty()
            ? Future.succeededFuture()
            : parts
                .settings()
                .ofTopics(List.copyOf(new TreeSet<>(topics)))
                .map(
                    answers ->
                        found.addAll(answers.stream().flatMap(it -> of(it).stream()).toList()))
                .mapEmpty();
    for (int id : new TreeSet<>(brokers)) {
      Supplier<Future<?>> question =
          () ->
              parts
                  .settings()
                  .ofBroker(id, ThrottleMarks.RATES)
                  .map(ThrottleMarks::ownRates)
                  .map(
                      rates ->
                          found.add(
                              new Found(BROKER, Integer.toString(id), ThrottleMarks.RATES, rates)));
      all = all.compose(before -> atBroker(id, question, unreached));
    }
    return all.map(found);
  }

  private static Optional<Found> of(TopicSettings topic) {
    check(topic.error(), null, TOPIC, topic.topic());
    Map<String, String> lists = topic.own();
    lists.keySet().retainAll(ThrottleMarks.LISTS);
    return topic.error() == ErrorCode.NONE
        ? Optional.of(new Found(TOPIC, topic.topic(), ThrottleMarks.LISTS, lists))
        : Optional.empty();
  }

  private Future<Void> write(List<AlterConfigsResource> changes, Set<Integer> unreached) {
    Map<Boolean, List<AlterConfigsResource>> byIsTopic =
        changes.stream()
            .filter(change -> !change.configs().isEmpty())
            .collect(Collectors.partitioningBy(change -> change.resourceType() == TOPIC));
    Future<Void> all =
        byIsTopic.get(true).isEmpty()
            ? Future.succeededFuture()
            : check(calls.cluster().ask(call(byIsTopic.get(true))));
    for (AlterConfigsResource change : byIsTopic.get(false)) {
      int id = Integer.parseInt(change.resourceName());
      all =
          all.compose(
              before ->
                  atBroker(id, () -> check(calls.send(id, call(List.of(change)))), unreached));
    }
    return all;
  }

  private static Call<IncrementalAlterConfigsResponse> call(List<AlterConfigsResource> changes) {
    return Call.of(new IncrementalAlterConfigsRequest().resources(changes));
  }

  private Future<Void> atBroker(int id, Supplier<Future<?>> request, Set<Integer> unreached) {
    if (!calls.cluster().knows(id)) {
      unreached.add(id);
      return Future.succeededFuture();
    }
    return request
        .get()
        .<Void>mapEmpty()
        .recover(
            cause -> {
              if (cause instanceof ClientException gone && gone.kind() != Kind.UNSUPPORTED) {
                unreached.add(id);
                return Future.succeededFuture();
              }
              return Future.failedFuture(cause);
            });
  }

  private static AlterableConfig config(String name, Optional<String> value) {
    return new AlterableConfig()
        .name(name)
        .configOperation(value.isPresent() ? SET : DELETE)
        .value(value.orElse(null));
  }

  private static Future<Void> check(Future<IncrementalAlterConfigsResponse> altered) {
    return altered.map(
        response -> {
          for (AlterConfigsResourceResponse it : response.responses()) {
            check(
                ErrorCode.of(it.errorCode()),
                it.errorMessage(),
                it.resourceType(),
                it.resourceName());
          }
          return null;
        });
  }

  /** A topic or a broker that was removed meanwhile needs no throttle. */
  private static void check(ErrorCode error, String message, byte type, String name) {
    if (error != ErrorCode.NONE && !GONE.contains(error)) {
      throw new ApiException(
          error, "the throttle of " + noun(type, name) + ": " + AdminCalls.reason(error, message));
    }
  }

  private static String noun(byte type, String name) {
    return (type == TOPIC ? "topic " : "broker ") + name;
  }
}
