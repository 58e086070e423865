package io.gofka.client.admin;

import io.gofka.client.connection.Call;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.DescribeLogDirsRequest;
import io.gofka.protocol.message.DescribeLogDirsRequest.DescribableLogDirTopic;
import io.gofka.protocol.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Asks the brokers what lies in their log directories. */
public final class LogDirectories {
  private final AdminCalls calls;

  LogDirectories(AdminCalls calls) {
    this.calls = calls;
  }

  /** With all replicas. Asks once, and fails if the broker refuses. */
  public Future<List<DescribedDirectory>> of(int brokerId) {
    return ask(brokerId, null);
  }

  /** The same without replicas. */
  public Future<List<DescribedDirectory>> withoutReplicas(int brokerId) {
    return ask(brokerId, List.of());
  }

  /** With all replicas, by the ids of the brokers that tell. */
  public Future<Map<Integer, List<DescribedDirectory>>> ofAll() {
    return ofEach(this::of);
  }

  /** For each broker that tells, by its id: whether all its directories are cordoned. */
  public Future<Map<Integer, Boolean>> cordons() {
    return ofEach(this::withoutReplicas)
        .map(
            brokers -> {
              Map<Integer, Boolean> cordons = new TreeMap<>();
              brokers.forEach(
                  (id, all) ->
                      cordons.put(id, all.stream().allMatch(DescribedDirectory::cordoned)));
              return cordons;
            });
  }

  /**
   * The size of each replica, by the id of its broker. Only the brokers that tell are in it.
   *
   * @param topic with the numbers of its partitions; empty for all topics
   */
  public Future<Map<TopicPartition, Map<Integer, Long>>> sizes(
      Optional<Map.Entry<String, List<Integer>>> topic) {
    List<DescribableLogDirTopic> asked =
        topic
            .map(it -> new DescribableLogDirTopic().topic(it.getKey()).partitions(it.getValue()))
            .map(List::of)
            .orElse(null);
    return ofEach(brokerId -> ask(brokerId, asked)).map(LogDirectories::sizesIn);
  }

  private static Map<TopicPartition, Map<Integer, Long>> sizesIn(
      Map<Integer, List<DescribedDirectory>> brokers) {
    Map<TopicPartition, Map<Integer, Long>> sizes = new HashMap<>();
    for (var broker : brokers.entrySet()) {
      for (DescribedDirectory directory : broker.getValue()) {
        for (var replica : directory.sizes().entrySet()) {
          sizes
              .computeIfAbsent(replica.getKey(), first -> new TreeMap<>())
              .put(broker.getKey(), replica.getValue());
        }
      }
    }
    return sizes;
  }

  /** Leaves out the brokers that refuse or don't answer. */
  private Future<Map<Integer, List<DescribedDirectory>>> ofEach(
      IntFunction<Future<List<DescribedDirectory>>> question) {
    Map<Integer, List<DescribedDirectory>> all = new TreeMap<>();
    return calls
        .brokers()
        .compose(
            brokers ->
                Future.join(
                        brokers.stream()
                            .map(MetadataResponseBroker::nodeId)
                            .map(id -> question.apply(id).onSuccess(it -> all.put(id, it)))
                            .toList())
                    .transform(done -> Future.succeededFuture(all)));
  }

  /**
   * @param topics null for all
   */
  private Future<List<DescribedDirectory>> ask(int brokerId, List<DescribableLogDirTopic> topics) {
    return calls
        .send(brokerId, Call.of(new DescribeLogDirsRequest().topics(topics)))
        .map(
            answer -> {
              // Before Kafka 3.2, a broker refuses with an answer that has no directory.
              boolean isRefusal =
                  answer.errorCode() == ErrorCode.NONE.code() && answer.results().isEmpty();
              AdminCalls.check(
                  isRefusal ? ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code() : answer.errorCode(),
                  "broker " + brokerId,
                  null);
              return answer.results().stream().map(LogDirectories::directory).toList();
            });
  }

  private static DescribedDirectory directory(DescribeLogDirsResult result) {
    long usedBytes = 0;
    Map<TopicPartition, Long> sizes = new HashMap<>();
    for (var topic : result.topics()) {
      for (var replica : topic.partitions()) {
        usedBytes += replica.partitionSize();
        if (!replica.isFutureKey()) {
          sizes.put(
              new TopicPartition(topic.name(), replica.partitionIndex()), replica.partitionSize());
        }
      }
    }
    return new DescribedDirectory(
        result.logDir(),
        result.errorCode() != ErrorCode.NONE.code(),
        result.isCordoned(),
        result.totalBytes(),
        result.usableBytes(),
        usedBytes,
        sizes);
  }
}
