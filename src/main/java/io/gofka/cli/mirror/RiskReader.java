package io.gofka.cli.mirror;

import io.gofka.cli.mirror.PromotionRisks.Kind;
import io.gofka.cli.mirror.PromotionRisks.Risk;
import io.gofka.client.admin.GroupWithOffsets;
import io.gofka.client.admin.TopicSettings;
import io.gofka.client.connection.Call;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.plan.TopicRoles;
import io.gofka.platform.config.NamePattern;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import io.gofka.protocol.message.DescribeProducersRequest;
import io.gofka.protocol.message.DescribeProducersRequest.TopicRequest;
import io.gofka.protocol.message.DescribeProducersResponse;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Reads from this cluster what {@link PromotionRisks} needs. Nothing that fails here holds up a
 * promotion: it becomes a risk of the kind UNKNOWN. Blocks its thread.
 */
final class RiskReader {
  private static final int MAX_READS_IN_FLIGHT = 8;
  private static final String GROUPS = "groups";
  private static final String POSITIONS = "positions in topics";
  private static final String TRANSACTIONS = "transactions";

  private final Tools tools;
  private final Duration limit;
  private final long describedAtMs;
  private final Predicate<String> isCopiedGroup;
  private final List<DescribedMirrorTopic> topics;
  private final Set<String> staying;
  private final Map<TopicPartition, Long> ends = new HashMap<>();

  // The client's event loop fills these.
  private final Map<String, Map<TopicPartition, Long>> groups = new ConcurrentHashMap<>();
  private final Map<String, Map<TopicPartition, Long>> shareGroups = new ConcurrentHashMap<>();
  private final Set<String> positions = ConcurrentHashMap.newKeySet();
  private final Set<String> transactional = ConcurrentHashMap.newKeySet();
  private final Set<String> unread = new ConcurrentSkipListSet<>();

  /**
   * @param limit for all questions together
   * @param describedAtMs wall clock, before the mirror was described
   */
  RiskReader(
      Tools tools,
      Duration limit,
      DescribedMirror mirror,
      long describedAtMs,
      Collection<String> promoted,
      Set<String> staying) {
    this.tools = tools;
    this.limit = limit;
    this.describedAtMs = describedAtMs;
    this.isCopiedGroup = new NamePattern(mirror.groupPattern(), "groups")::matches;
    Set<String> names = Set.copyOf(promoted);
    this.topics = mirror.topics().stream().filter(it -> names.contains(it.name())).toList();
    this.staying = staying;
    for (DescribedMirrorTopic topic : topics) {
      indexes(topic).forEach(i -> ends.put(new TopicPartition(topic.name(), i), -1L));
      topic
          .partitions()
          .forEach(
              it -> ends.put(new TopicPartition(topic.name(), it.index()), it.highWatermark()));
    }
  }

  List<Risk> ofPlanned() {
    readGroups().await().indefinitely();
    return withUnknown(risks().ofPlanned());
  }

  List<Risk> ofForced() {
    Optional<Instant> completeAt = completeAt();
    Uni.join()
        .all(readGroups(), tolerant(findPositions(), POSITIONS), findTransactions())
        .andFailFast()
        .await()
        .indefinitely();
    return withUnknown(
        risks().ofForced(Set.copyOf(positions), Set.copyOf(transactional), completeAt));
  }

  private PromotionRisks risks() {
    return new PromotionRisks(ends, staying, Map.copyOf(groups), Map.copyOf(shareGroups));
  }

  private List<Risk> withUnknown(List<Risk> found) {
    List<Risk> all = new ArrayList<>(found);
    if (!unread.isEmpty()) {
      String message =
          "Applications may repeat or skip more than is named here, because these can't all be read: %s."
              .formatted(String.join(", ", unread));
      all.add(0, new Risk(Kind.UNKNOWN, "", List.of(), message));
    }
    return all;
  }

  private Uni<Void> tolerant(Uni<?> reading, String what) {
    return reading
        .ifNoItem()
        .after(limit)
        .fail()
        .onFailure()
        .invoke(() -> unread.add(what))
        .onFailure()
        .recoverWithNull()
        .replaceWithVoid();
  }

  private Uni<Void> readGroups() {
    var committing =
        tools.groups().listWithOffsets(isCopiedGroup, false, this::onRefused, this::skips);
    var sharing = tools.groups().listWithStartOffsets(isCopiedGroup, this::onRefused, this::skips);
    return Uni.join()
        .all(
            tolerant(committing.invoke(all -> keep(all, groups)), GROUPS),
            tolerant(sharing.invoke(all -> keep(all, shareGroups)), GROUPS))
        .andFailFast()
        .replaceWithVoid();
  }

  private void onRefused(String group, Throwable cause) {
    unread.add(GROUPS);
  }

  private boolean skips(int broker, Throwable cause) {
    unread.add(GROUPS);
    return true;
  }

  /** A group with members has moved already, and keeps its own offsets. */
  private static void keep(List<GroupWithOffsets> all, Map<String, Map<TopicPartition, Long>> in) {
    all.stream()
        .filter(it -> it.group().members().isEmpty())
        .forEach(it -> in.put(it.group().name(), it.offsets()));
  }

  /** Kafka Connect's offsets topic is compacted, and may have any name. */
  private Uni<?> findPositions() {
    List<String> others = new ArrayList<>();
    for (DescribedMirrorTopic topic : topics) {
      if (TopicRoles.isNamedForPositions(topic.name())) {
        positions.add(topic.name());
      } else if (!TopicRoles.isChangelog(topic.name())) {
        others.add(topic.name());
      }
    }
    Map<String, TopicPartition> written = new HashMap<>();
    ends.forEach(
        (partition, end) -> {
          if (end > 0) {
            written.put(partition.topic(), partition);
          }
        });
    others.retainAll(written.keySet());
    if (others.isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    return tools
        .topics()
        .settings(others)
        .onItem()
        .transformToMulti(all -> Multi.createFrom().iterable(all))
        .filter(this::isCompacted)
        .onItem()
        .transformToUni(it -> tolerant(findConnectOffsets(written.get(it.topic())), POSITIONS))
        .merge(MAX_READS_IN_FLIGHT)
        .onItem()
        .ignoreAsUni();
  }

  private boolean isCompacted(TopicSettings topic) {
    if (topic.error() != ErrorCode.NONE) {
      unread.add(POSITIONS);
    }
    return Optional.ofNullable(topic.settings().get("cleanup.policy"))
        .flatMap(policy -> policy.setting().value())
        .orElse("")
        .contains("compact");
  }

  private Uni<?> findConnectOffsets(TopicPartition partition) {
    return tools
        .topics()
        .firstBatches(partition)
        .invoke(
            batches -> {
              if (batches.stream()
                  .filter(batch -> !batch.isControl() && batch.recordsCount() > 0)
                  .limit(1)
                  .anyMatch(TopicRoles::hasConnectOffset)) {
                positions.add(partition.topic());
              }
            });
  }

  /** Each broker answers for the partitions that it leads. */
  private Uni<Void> findTransactions() {
    var request = new DescribeProducersRequest();
    topics.forEach(
        it ->
            request.topics().add(new TopicRequest().name(it.name()).partitionIndexes(indexes(it))));
    return tolerant(tools.askBrokers(Call.of(request)).invoke(this::onProducers), TRANSACTIONS);
  }

  private void onProducers(List<DescribeProducersResponse> answers) {
    Set<TopicPartition> missing = new HashSet<>(ends.keySet());
    for (var topic : answers.stream().flatMap(it -> it.topics().stream()).toList()) {
      for (var partition : topic.partitions()) {
        if (partition.errorCode() == ErrorCode.NONE.code()) {
          missing.remove(new TopicPartition(topic.name(), partition.partitionIndex()));
        }
        if (partition.activeProducers().stream()
            .anyMatch(it -> it.coordinatorEpoch() >= 0 || it.currentTxnStartOffset() >= 0)) {
          transactional.add(topic.name());
        }
      }
    }
    if (!missing.isEmpty()) {
      unread.add(TRANSACTIONS);
    }
  }

  /** Empty if a leader hasn't caught up with the source yet. */
  private Optional<Instant> completeAt() {
    var ages =
        topics.stream()
            .flatMap(topic -> topic.partitions().stream())
            .mapToLong(partition -> partition.completeAgeMs())
            .filter(ageMs -> ageMs >= 0)
            .summaryStatistics();
    return ages.getCount() < ends.size()
        ? Optional.empty()
        : Optional.of(
            Instant.ofEpochMilli(describedAtMs - ages.getMax()).truncatedTo(ChronoUnit.SECONDS));
  }

  private static List<Integer> indexes(DescribedMirrorTopic topic) {
    return IntStream.range(0, topic.partitionCount()).boxed().toList();
  }
}
