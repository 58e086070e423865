package io.gofka.client.admin;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Tells whether the brokers' lists together have all groups. A broker lists the groups of the
 * partitions of {@code __consumer_offsets} that it leads. A partition that moves or has no leader
 * is in no list, and no broker reports an error.
 */
final class CoordinatorCoverage {
  private final AdminCalls calls;
  private final Set<PartitionLayout> missing;

  /**
   * @param partitions of {@code __consumer_offsets}; without any, nothing is checked
   */
  CoordinatorCoverage(AdminCalls calls, List<PartitionLayout> partitions) {
    this.calls = calls;
    this.missing = new LinkedHashSet<>(partitions);
  }

  /**
   * A list covers the partitions that its broker leads before and after it, in the expected epoch.
   * If the broker fails, its partitions are not reported a second time.
   */
  <T> Future<T> list(int brokerId, Supplier<Future<T>> listing) {
    List<PartitionLayout> own = missing.stream().filter(it -> it.leaderId() == brokerId).toList();
    return stillLed(brokerId, own)
        .compose(
            before -> listing.get().compose(listed -> cover(brokerId, before).map(done -> listed)))
        .andThen(
            listed -> {
              if (listed.failed()) {
                own.forEach(missing::remove);
              }
            });
  }

  private Future<Void> cover(int brokerId, List<PartitionLayout> ledBefore) {
    return stillLed(brokerId, ledBefore)
        .compose(
            led -> {
              led.forEach(missing::remove);
              return Future.succeededFuture();
            });
  }

  private Future<List<PartitionLayout>> stillLed(int brokerId, List<PartitionLayout> expected) {
    if (expected.isEmpty()) {
      return Future.succeededFuture(expected);
    }
    var topics = List.of(new MetadataRequestTopic().name(GroupCalls.OFFSETS_TOPIC));
    var call =
        new Call<>(
            ApiKey.METADATA,
            version -> new MetadataRequest().allowAutoTopicCreation(version < 4).topics(topics),
            MetadataResponse.class);
    return calls
        .send(brokerId, call)
        .map(
            response -> {
              Map<Integer, MetadataResponsePartition> answers =
                  response.topics().stream()
                      .flatMap(topic -> topic.partitions().stream())
                      .collect(
                          Collectors.toMap(MetadataResponsePartition::partitionIndex, it -> it));
              return expected.stream()
                  .filter(it -> hasSameLeader(it, answers.get(it.partition().partition())))
                  .toList();
            });
  }

  /** An answer that withholds the leader for lack of a listener still has the leader's epoch. */
  private static boolean hasSameLeader(PartitionLayout expected, MetadataResponsePartition answer) {
    return answer != null
        && answer.leaderEpoch() == expected.leaderEpoch()
        && (answer.leaderId() == expected.leaderId()
            || answer.errorCode() == ErrorCode.LISTENER_NOT_FOUND.code());
  }

  /**
   * Reports the first partition that moves, and the first without a leader.
   *
   * @param skips gets the partition's leader or -1, and tells whether to go on without the groups
   * @throws ApiException NOT_COORDINATOR or LEADER_NOT_AVAILABLE, unless the groups are skipped
   */
  void requireAll(BiPredicate<Integer, Throwable> skips) {
    missing.stream()
        .filter(PartitionLayout::hasLeader)
        .findFirst()
        .ifPresent(moving -> report(moving, skips));
    missing.stream()
        .filter(it -> !it.hasLeader())
        .findFirst()
        .ifPresent(offline -> report(offline, skips));
  }

  private static void report(PartitionLayout uncovered, BiPredicate<Integer, Throwable> skips) {
    ApiException cause =
        uncovered.hasLeader()
            ? new ApiException(
                ErrorCode.NOT_COORDINATOR,
                "the coordinator of " + uncovered.partition() + " is moving")
            : new ApiException(
                ErrorCode.LEADER_NOT_AVAILABLE, uncovered.partition() + " has no leader");
    if (!skips.test(uncovered.leaderId(), cause)) {
      throw cause;
    }
  }
}
