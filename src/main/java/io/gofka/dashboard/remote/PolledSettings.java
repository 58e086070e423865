package io.gofka.dashboard.remote;

import io.gofka.client.Setting;
import io.gofka.client.admin.TopicSettings;
import io.gofka.common.ErrorCode;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.StoredMinIsr;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.tools.loss.ProtectedTopics;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The overrides of topics, their protection, and the defaults as the brokers tell them. */
final class PolledSettings {
  /** The answer has about 2 kB for each topic. */
  private static final int TOPICS_PER_SECOND = 250;

  private static final String MIN_ISR = TopicConfigs.MIN_INSYNC_REPLICAS.name();
  private static final String UNKNOWN = "The settings of topics are unknown.";

  /**
   * @param dueMs when the topic is read again
   */
  private record Reading(ErrorCode error, long dueMs) {}

  private final Source source;
  private final Poll poll;
  private final Poll protectionPoll;
  private final Map<UUID, Reading> readings = new HashMap<>();
  private PSortedMap<ConfigResource, PMap<String, String>> overrides = TreePMap.empty();
  private Map<String, String> defaults = Map.of();
  private PMap<UUID, TopicImage> topics = HashTreePMap.empty();
  private PSet<UUID> known = HashTreePSet.empty();
  private Optional<Gap> missing = Optional.empty();

  PolledSettings(Source source) {
    this.source = source;
    this.poll = new Poll(source.clock(), UNKNOWN);
    this.protectionPoll = new Poll(source.clock(), "The protection of topics is unknown.");
  }

  @SuppressWarnings("ReferenceEquality") // A map that has changed is another object.
  void onTopics(PMap<UUID, TopicImage> next) {
    if (next != topics) {
      for (TopicImage topic : topics.values()) {
        if (!next.containsKey(topic.id())) {
          readings.remove(topic.id());
          known = known.minus(topic.id());
          overrides = overrides.minus(ConfigResource.topic(topic.name()));
        }
      }
      topics = next;
      missing = findMissing();
    }
  }

  /** The answers so far count no longer. */
  void forget() {
    readings.clear();
    known = HashTreePSet.empty();
    missing = findMissing();
    poll.forget();
    protectionPoll.forget();
  }

  /** Reads all topics again. */
  void hurry() {
    long nowMs = source.clock().nowMs();
    readings.replaceAll((id, last) -> new Reading(last.error(), Math.min(last.dueMs(), nowMs)));
    poll.hurry();
    protectionPoll.hurry();
  }

  /**
   * @param open the topics whose pages are open; they are read first, and more often
   */
  Future<Void> poll(Set<String> open) {
    protectionPoll.every(open.isEmpty() ? Poll.SLOW_MS : Poll.QUICK_MS, this::readProtection);
    return poll.every(1_000, () -> read(due(open)));
  }

  /** Without an answer, the page offers every deletion, and the cluster decides. */
  private Future<?> readProtection() {
    return source
        .ask(ProtectedTopics::rule)
        .onSuccess(
            rule ->
                overrides =
                    rule.pattern().isEmpty()
                        ? overrides.minus(ConfigResource.ALL_BROKERS)
                        : overrides.plus(
                            ConfigResource.ALL_BROKERS, HashTreePMap.from(rule.settings())));
  }

  private List<TopicImage> due(Set<String> open) {
    long nowMs = source.clock().nowMs();
    return topics.values().stream()
        .filter(
            topic ->
                dueMs(topic) <= nowMs
                    || (open.contains(topic.name()) && known.contains(topic.id())))
        .sorted(
            Comparator.comparing((TopicImage topic) -> !open.contains(topic.name()))
                .thenComparingLong(this::dueMs)
                .thenComparing(TopicImage::name))
        .limit(TOPICS_PER_SECOND)
        .toList();
  }

  private long dueMs(TopicImage topic) {
    Reading last = readings.get(topic.id());
    return last == null ? Long.MIN_VALUE : last.dueMs();
  }

  private Future<Void> read(List<TopicImage> due) {
    if (due.isEmpty()) {
      return Future.succeededFuture();
    }
    Map<String, UUID> ids =
        due.stream().collect(Collectors.toMap(TopicImage::name, TopicImage::id));
    return source
        .read(parts -> parts.settings().ofTopics(List.copyOf(ids.keySet())))
        .map(
            answers -> {
              Map<String, String> inherited = new HashMap<>(defaults);
              for (TopicSettings answer : answers) {
                onAnswer(ids.get(answer.topic()), answer);
                addInherited(answer, inherited);
              }
              defaults = Map.copyOf(inherited);
              missing = findMissing();
              return null;
            });
  }

  private void onAnswer(UUID id, TopicSettings answer) {
    if (!topics.containsKey(id)) {
      return; // The topic has been deleted meanwhile.
    }
    long pauseMs = answer.error().retriable() ? Poll.QUICK_MS : Poll.SLOW_MS;
    readings.put(id, new Reading(answer.error(), source.clock().nowMs() + pauseMs));
    known = answer.error() == ErrorCode.NONE ? known.plus(id) : known.minus(id);
    ConfigResource topic = ConfigResource.topic(answer.topic());
    Map<String, String> own = new HashMap<>(answer.own());
    if (hasDefaultOfOne(answer)) {
      own.put(MIN_ISR, StoredMinIsr.DEFAULT_ONE);
    }
    if (own.isEmpty()) {
      overrides = overrides.minus(topic);
    } else if (!own.equals(overrides.get(topic))) {
      overrides = overrides.plus(topic, HashTreePMap.from(own));
    }
  }

  /** The default of min.insync.replicas is 1 for a topic with few replicas, but not for others. */
  private static boolean hasDefaultOfOne(TopicSettings answer) {
    return Optional.ofNullable(answer.settings().get(MIN_ISR))
        .map(described -> described.setting())
        .filter(it -> it.source() == Setting.Source.DEFAULT && it.value().equals(Optional.of("1")))
        .isPresent();
  }

  private static void addInherited(TopicSettings answer, Map<String, String> inherited) {
    answer
        .settings()
        .forEach(
            (name, described) -> {
              if (name.equals(MIN_ISR) && hasDefaultOfOne(answer)) {
                inherited.putIfAbsent(name, "1");
              } else if (described.setting().source() != Setting.Source.OWN) {
                described.setting().value().ifPresent(value -> inherited.put(name, value));
              }
            });
  }

  private Optional<Gap> findMissing() {
    if (readings.size() < topics.size()) {
      return known.isEmpty()
          ? Optional.of(Gap.PENDING)
          : Gaps.partial("The settings of some topics are still being read.");
    }
    String consequence = known.isEmpty() ? UNKNOWN : "The settings of some topics are unknown.";
    return Gaps.ofAll(
        readings.values().stream()
            .map(Reading::error)
            .distinct()
            .map(
                error ->
                    error == ErrorCode.NONE
                        ? Optional.empty()
                        : Optional.of(Gaps.of(consequence, error))));
  }

  Optional<Gap> gap() {
    return poll.gap().or(() -> missing);
  }

  /** The ids of the topics whose settings are known. The set never changes. */
  Set<UUID> known() {
    return known;
  }

  PSortedMap<ConfigResource, PMap<String, String>> overrides() {
    return overrides;
  }

  Map<String, String> defaults() {
    return defaults;
  }
}
