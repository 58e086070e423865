package io.gofka.tools.election;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.message.ElectByLogsRequest.ElectByLogsTopic;
import io.gofka.protocol.message.ElectByLogsResponse;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Sends ElectByLogs. Each request is sent only once. Partitions that have a leader are left out of
 * the results.
 */
public final class ElectionAdmin {
  /** A response describes no more partitions. */
  private static final int MAX_PARTITIONS_PER_REQUEST = 1_000;

  /**
   * @param hidden the number of further partitions, whose topics the user may not describe
   */
  public record Preview(List<Election> elections, int hidden) {}

  private final Tools tools;
  private final List<Integer> without;
  private final int timeoutMs;

  /**
   * @param without the brokers whose replicas are given up; none to ask why partitions wait
   */
  public ElectionAdmin(Tools tools, Collection<Integer> without, Duration timeout) {
    this.tools = tools;
    this.without = List.copyOf(without);
    this.timeoutMs = Math.toIntExact(timeout.toMillis());
  }

  /** What would happen to one topic, or to all topics. */
  public Uni<Preview> preview(Optional<String> topic) {
    var request = new ElectByLogsRequest().validateOnly(true);
    topic.ifPresent(name -> request.topics(List.of(new ElectByLogsTopic().name(name))));
    return send(request)
        .chain(
            answer -> {
              int count = answer.electedCount() + answer.waitingCount();
              Uni<List<Election>> all =
                  count <= MAX_PARTITIONS_PER_REQUEST
                      ? Uni.createFrom().item(electionsIn(answer))
                      : leaderless(topic).chain(this::preview);
              return all.map(known -> new Preview(known, Math.max(0, count - known.size())));
            });
  }

  public Uni<List<Election>> preview(List<TopicPartition> partitions) {
    return sendInParts(partitions, true);
  }

  public Uni<List<Election>> elect(List<TopicPartition> partitions) {
    return sendInParts(partitions, false);
  }

  /** Whether the broker or the active controller doesn't know the request. */
  public static boolean isUnsupported(Throwable failure) {
    Throwable cause = Failures.original(failure);
    return cause instanceof ApiException refused
        ? refused.errorCode() == ErrorCode.UNSUPPORTED_VERSION
        : cause instanceof ClientException known
            && known.kind() == ClientException.Kind.UNSUPPORTED;
  }

  private Uni<List<TopicPartition>> leaderless(Optional<String> topic) {
    return tools
        .topics()
        .listing()
        .map(
            listing ->
                listing.topics().values().stream()
                    .filter(it -> topic.map(it.name()::equals).orElse(true))
                    .flatMap(it -> it.partitions().stream())
                    .filter(it -> !it.hasLeader())
                    .map(PartitionLayout::partition)
                    .toList());
  }

  private Uni<List<Election>> sendInParts(List<TopicPartition> partitions, boolean validateOnly) {
    return Multi.createFrom()
        .iterable(partitions)
        .group()
        .intoLists()
        .of(MAX_PARTITIONS_PER_REQUEST)
        .onItem()
        .transformToUniAndConcatenate(
            part -> send(new ElectByLogsRequest().topics(byTopic(part)).validateOnly(validateOnly)))
        .onItem()
        .transformToIterable(ElectionAdmin::electionsIn)
        .collect()
        .asList();
  }

  private static List<ElectByLogsTopic> byTopic(List<TopicPartition> partitions) {
    Map<String, List<Integer>> indexes =
        partitions.stream()
            .collect(
                Collectors.groupingBy(
                    TopicPartition::topic,
                    TreeMap::new,
                    Collectors.mapping(TopicPartition::partition, Collectors.toList())));
    return indexes.entrySet().stream()
        .map(it -> new ElectByLogsTopic().name(it.getKey()).partitions(it.getValue()))
        .toList();
  }

  private Uni<ElectByLogsResponse> send(ElectByLogsRequest request) {
    return tools
        .askOnce(Call.of(request.withoutBrokers(without).timeoutMs(timeoutMs), timeoutMs))
        .invoke(answer -> AdminCalls.check(answer.errorCode(), answer.errorMessage()));
  }

  private static List<Election> electionsIn(ElectByLogsResponse answer) {
    return answer.partitions().stream().map(Election::of).toList();
  }
}
