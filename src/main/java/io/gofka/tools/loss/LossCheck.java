package io.gofka.tools.loss;

import io.gofka.client.ConfigResource;
import io.gofka.client.TopicDescription;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.value.NamedResource;
import io.gofka.common.Counts;
import io.gofka.common.ProtectionRule;
import io.gofka.common.TopicPartition;
import io.gofka.common.TopicRisk;
import io.gofka.common.TopicRisks;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.admin.TopicListing;
import io.gofka.tools.loss.Excesses.Excess;
import io.gofka.tools.loss.ValueChanges.Values;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Finds what a change would delete. It changes nothing, and never fails: it says what it lacks. */
public final class LossCheck {
  private static final Set<TopicRisk> COUNTED =
      Set.of(
          TopicRisk.SHORTER_RETENTION,
          TopicRisk.SMALLER_RETENTION,
          TopicRisk.COMPACTION,
          TopicRisk.END_OF_TIERING,
          TopicRisk.SHORTER_LOCAL_RETENTION);

  private final Tools tools;
  private final Excesses excesses;
  private final Duration limit;

  /**
   * @param limit for reading the settings, and again for counting
   */
  public LossCheck(Tools tools, Duration limit) {
    this.tools = tools;
    this.excesses = new Excesses(tools);
    this.limit = limit;
  }

  /**
   * @param set the values as Kafka takes them
   */
  public Uni<Losses> ofSettings(ConfigResource of, Map<String, String> set, Set<String> removed) {
    Uni<Losses> records = ofRecords(new ValueChanges(NamedResource.of(of), set, removed));
    if (!NamedResource.of(of).equals(NamedResource.ALL_BROKERS)
        || ProtectionRule.SETTINGS.stream()
            .noneMatch(name -> set.containsKey(name) || removed.contains(name))) {
      return records;
    }
    Uni<Losses> protection =
        limited(ProtectedTopics.unprotectedBy(tools, set, removed))
            .onFailure()
            .recoverWithItem(
                cause ->
                    new Losses(
                        List.of(),
                        Optional.of(
                            "Which topics lose their protection can't be checked: "
                                + cause.getMessage())));
    return Uni.combine()
        .all()
        .unis(records, protection)
        .with(
            (lost, ended) ->
                new Losses(lost.each(), ended.unprotected(), ended.gap().or(lost::gap)));
  }

  private Uni<Losses> ofRecords(ValueChanges change) {
    if (!change.matters()) {
      return Uni.createFrom().item(Losses.NONE);
    }
    Map<String, TopicLayout> topics = new TreeMap<>();
    Uni<TopicListing> listing =
        change.isOfTopic()
            ? tools.topicChecks().lookUp(List.of(change.resource().name()))
            : tools.topics().listing();
    return limited(
            listing
                .invoke(found -> topics.putAll(found.topics()))
                .invoke(() -> topics.values().removeIf(it -> !isReached(it, change)))
                .chain(
                    () ->
                        change.read(
                            tools,
                            change.isOfTopic()
                                ? List.of(change.resource().name())
                                : topics.keySet())))
        .chain(values -> losses(values, topics, change))
        .onFailure()
        .recoverWithItem(
            cause ->
                new Losses(
                    List.of(),
                    Optional.of(
                        "What this change deletes can't be checked: " + cause.getMessage())));
  }

  private static boolean isReached(TopicLayout topic, ValueChanges change) {
    return change
        .broker()
        .map(id -> topic.partitions().stream().anyMatch(it -> it.replicas().contains(id)))
        .orElse(true);
  }

  /** What the deletion of a topic takes along, in words. */
  public Uni<String> ofDeletion(String topic) {
    return limited(tools.topics().contents(topic))
        .onFailure()
        .recoverWithItem("they can't be counted");
  }

  private Uni<Losses> losses(
      List<Values> all, Map<String, TopicLayout> topics, ValueChanges change) {
    Map<TopicRisk, List<Values>> atRisk = new EnumMap<>(TopicRisk.class);
    long unread = all.stream().filter(it -> it.before().isEmpty()).count();
    for (Values values : all) {
      if (!values.before().isEmpty() && topics.containsKey(values.topic())) {
        risks(values)
            .forEach(risk -> atRisk.computeIfAbsent(risk, any -> new ArrayList<>()).add(values));
      }
    }
    Optional<String> gap =
        Optional.of(change.isOfTopic() ? "the topic" : Counts.of(unread, "topic"))
            .filter(any -> unread > 0)
            .map(
                "What this change deletes can't be checked: the settings of %s can't be read."
                    ::formatted);
    return Multi.createFrom()
        .iterable(atRisk.entrySet())
        .onItem()
        .transformToUniAndMerge(each -> counted(each.getKey(), each.getValue(), topics))
        .collect()
        .<List<Loss>>in(ArrayList::new, List::addAll)
        .map(
            losses -> {
              losses.sort(Comparator.comparing(Loss::topic).thenComparing(Loss::risk));
              return new Losses(losses, gap);
            });
  }

  /** A policy that begins to delete is told by the limits that it puts in force. */
  static List<TopicRisk> risks(Values values) {
    List<TopicRisk> risks = new ArrayList<>(TopicRisks.between(values.before(), values.after()));
    if (risks.contains(TopicRisk.DELETION)) {
      for (TopicRisk risk : List.of(TopicRisk.SHORTER_RETENTION, TopicRisk.SMALLER_RETENTION)) {
        if (TopicRisks.limit(values.after(), risk.setting()).isPresent()) {
          risks.removeAll(List.of(TopicRisk.DELETION, risk));
          risks.add(risk);
        }
      }
    }
    return risks;
  }

  private Uni<List<Loss>> counted(
      TopicRisk risk, List<Values> atRisk, Map<String, TopicLayout> topics) {
    Map<String, Long> limits = new HashMap<>();
    for (Values values : atRisk) {
      Optional<Long> known =
          risk == TopicRisk.COMPACTION || risk == TopicRisk.END_OF_TIERING
              ? Optional.of(0L)
              : TopicRisks.limit(values.after(), risk.setting());
      known.filter(any -> COUNTED.contains(risk)).ifPresent(it -> limits.put(values.topic(), it));
    }
    List<TopicPartition> all =
        limits.keySet().stream().flatMap(it -> partitions(topics.get(it)).stream()).toList();
    return limited(measure(risk, all, limits))
        .onFailure()
        .recoverWithItem(Map.of())
        .map(
            found ->
                atRisk.stream()
                    .map(
                        it ->
                            new Loss(
                                it.topic(),
                                risk,
                                Optional.ofNullable(it.after().get(risk.setting())),
                                !TopicRisks.deletes(it.before()) && TopicRisks.deletes(it.after()),
                                Optional.of(topics.get(it.topic()))
                                    .filter(topic -> limits.containsKey(topic.name()))
                                    .map(topic -> count(partitions(topic), found))))
                    .toList());
  }

  private Uni<Map<TopicPartition, Excess>> measure(
      TopicRisk risk, List<TopicPartition> partitions, Map<String, Long> limits) {
    if (partitions.isEmpty()) {
      return Uni.createFrom().item(Map.of());
    }
    ToLongFunction<TopicPartition> limitOf = it -> limits.get(it.topic());
    return switch (risk) {
      case COMPACTION -> excesses.all(partitions);
      case END_OF_TIERING -> excesses.notOnDisk(partitions);
      case SMALLER_RETENTION ->
          descriptions(limits.keySet())
              .chain(topics -> excesses.bySize(topics, limitOf))
              .chain(bytes -> excesses.all(partitions).map(all -> inRecords(bytes, all)));
      default -> excesses.byTime(partitions, limitOf);
    };
  }

  private Uni<List<TopicDescription>> descriptions(Set<String> names) {
    return names.size() == 1
        ? tools.admin().topic(names.iterator().next()).map(List::of)
        : tools
            .admin()
            .topics()
            .map(all -> all.stream().filter(it -> names.contains(it.name())).toList());
  }

  /** Assumes that the records of a partition have the same size. */
  private static Map<TopicPartition, Excess> inRecords(
      Map<TopicPartition, Excess> bytes, Map<TopicPartition, Excess> records) {
    Map<TopicPartition, Excess> found = new HashMap<>(records);
    found.keySet().retainAll(bytes.keySet());
    found.replaceAll(
        (partition, all) -> {
          Excess size = bytes.get(partition);
          double share = (double) size.beyond() / Math.max(1, size.total());
          return new Excess((long) Math.ceil(all.total() * share), all.total());
        });
    return found;
  }

  private static Loss.Count count(List<TopicPartition> all, Map<TopicPartition, Excess> found) {
    List<Excess> known = all.stream().filter(found::containsKey).map(found::get).toList();
    return new Loss.Count(
        known.stream().mapToLong(Excess::beyond).sum(),
        known.stream().mapToLong(Excess::total).sum(),
        all.size() - known.size());
  }

  private static List<TopicPartition> partitions(TopicLayout topic) {
    return topic.partitions().stream().map(PartitionLayout::partition).toList();
  }

  private <T> Uni<T> limited(Uni<T> answer) {
    return answer.ifNoItem().after(limit).recoverWithUni(() -> tools.timedOut(limit));
  }
}
