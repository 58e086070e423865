package io.gofka.client.admin;

import io.gofka.client.BrokerDescription.LogDirectory;
import io.gofka.client.connection.Call;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.DescribeLogDirsRequest;
import io.gofka.protocol.message.DescribeLogDirsRequest.DescribableLogDirTopic;
import io.gofka.protocol.message.DescribeLogDirsResponse;
import io.gofka.protocol.message.DescribeLogDirsResponse.DescribeLogDirsPartition;
import io.gofka.protocol.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Asks the brokers what lies in their log directories. A broker that doesn't answer, or doesn't
 * allow the question, has none.
 */
public final class LogDirectories {
  private final AdminCalls calls;

  LogDirectories(AdminCalls calls) {
    this.calls = calls;
  }

  /** The directories of one broker. */
  Future<List<LogDirectory>> of(int brokerId) {
    return ask(brokerId, Optional.empty())
        .map(results -> results.stream().map(LogDirectories::directory).toList());
  }

  /** The answers of the brokers that tell, by their ids. */
  public Future<Map<Integer, List<DescribeLogDirsResult>>> ofAll() {
    Map<Integer, List<DescribeLogDirsResult>> all = new TreeMap<>();
    return calls
        .brokers()
        .compose(
            brokers ->
                Future.all(
                    brokers.stream()
                        .map(MetadataResponseBroker::nodeId)
                        .map(id -> ask(id, Optional.empty()).onSuccess(it -> all.put(id, it)))
                        .toList()))
        .map(
            answered -> {
              all.values().removeIf(List::isEmpty);
              return all;
            });
  }

  /** For each broker that tells, by its id: whether all its directories are cordoned. */
  public Future<Map<Integer, Boolean>> cordons() {
    return calls.brokers().compose(this::cordonsOf);
  }

  private Future<Map<Integer, Boolean>> cordonsOf(List<MetadataResponseBroker> brokers) {
    Map<Integer, Boolean> cordons = new TreeMap<>();
    List<Future<?>> answers = new ArrayList<>();
    for (MetadataResponseBroker broker : brokers) {
      answers.add(
          send(broker.nodeId(), new DescribeLogDirsRequest().topics(List.of()))
              .onSuccess(
                  results -> {
                    if (!results.isEmpty()) {
                      cordons.put(
                          broker.nodeId(),
                          results.stream().allMatch(DescribeLogDirsResult::isCordoned));
                    }
                  }));
    }
    return Future.all(answers).map(cordons);
  }

  private static LogDirectory directory(DescribeLogDirsResult result) {
    return new LogDirectory(
        result.logDir(),
        result.errorCode() != ErrorCode.NONE.code(),
        result.topics().stream()
            .flatMap(topic -> topic.partitions().stream())
            .mapToLong(DescribeLogDirsPartition::partitionSize)
            .sum(),
        result.usableBytes() < 0 ? OptionalLong.empty() : OptionalLong.of(result.usableBytes()));
  }

  /**
   * The size of each replica, by the id of its broker.
   *
   * @param topic with the numbers of its partitions; empty for all topics
   */
  public Future<Map<TopicPartition, Map<Integer, Long>>> sizes(
      Optional<Map.Entry<String, List<Integer>>> topic) {
    return calls.brokers().compose(brokers -> sizes(brokers, topic));
  }

  private Future<Map<TopicPartition, Map<Integer, Long>>> sizes(
      List<MetadataResponseBroker> brokers, Optional<Map.Entry<String, List<Integer>>> topic) {
    Map<TopicPartition, Map<Integer, Long>> sizes = new HashMap<>();
    List<Future<?>> answers = new ArrayList<>();
    for (MetadataResponseBroker broker : brokers) {
      answers.add(
          ask(broker.nodeId(), topic).onSuccess(results -> add(broker.nodeId(), results, sizes)));
    }
    return Future.all(answers).map(sizes);
  }

  /** While a replica moves to another directory, its copy there doesn't count. */
  private static void add(
      int brokerId,
      List<DescribeLogDirsResult> results,
      Map<TopicPartition, Map<Integer, Long>> sizes) {
    for (DescribeLogDirsResult result : results) {
      for (var topic : result.topics()) {
        for (DescribeLogDirsPartition partition : topic.partitions()) {
          if (!partition.isFutureKey()) {
            sizes
                .computeIfAbsent(
                    new TopicPartition(topic.name(), partition.partitionIndex()),
                    first -> new TreeMap<>())
                .put(brokerId, partition.partitionSize());
          }
        }
      }
    }
  }

  private Future<List<DescribeLogDirsResult>> ask(
      int brokerId, Optional<Map.Entry<String, List<Integer>>> topic) {
    DescribeLogDirsRequest request =
        new DescribeLogDirsRequest()
            .topics(
                topic
                    .map(
                        asked ->
                            List.of(
                                new DescribableLogDirTopic()
                                    .topic(asked.getKey())
                                    .partitions(asked.getValue())))
                    .orElse(null));
    return send(brokerId, request);
  }

  private Future<List<DescribeLogDirsResult>> send(int brokerId, DescribeLogDirsRequest request) {
    return calls
        .send(brokerId, Call.of(request))
        .map(DescribeLogDirsResponse::results)
        .otherwise(List.of());
  }
}
