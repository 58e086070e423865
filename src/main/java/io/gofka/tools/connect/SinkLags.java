package io.gofka.tools.connect;

import io.gofka.client.GofkaException;
import io.gofka.client.admin.MeasuredLag;
import io.gofka.client.admin.Partial;
import io.gofka.common.ErrorCode;
import io.gofka.common.Words;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How far the consumer groups of sinks are behind. Workers don't tell that, so brokers are asked.
 *
 * @param byGroup without the groups that have no offsets
 * @param problem why lags are missing
 */
public record SinkLags(Map<String, Lag> byGroup, Optional<String> problem) {
  static final SinkLags NONE = new SinkLags(Map.of(), Optional.empty());

  /** For more groups, listing all groups of the cluster takes fewer requests. */
  private static final int MAX_ASKED_SINGLY = 20;

  /**
   * @param ms the age of the oldest record that isn't committed
   */
  public record Lag(long records, long ms) {
    /** In its largest unit, such as {@code 12 min}. */
    public String age() {
      Duration age = Duration.ofMillis(ms);
      if (age.toHours() >= 2) {
        return age.toDays() >= 2 ? age.toDays() + " d" : age.toHours() + " h";
      }
      return age.toMinutes() >= 2 ? age.toMinutes() + " min" : age.toSeconds() + " s";
    }
  }

  Optional<Lag> of(String group) {
    return Optional.ofNullable(byGroup.get(group));
  }

  public static SinkLags unknown(String reason) {
    return new SinkLags(
        Map.of(), Optional.of("The lag of sinks is unknown. " + Words.sentence(reason)));
  }

  /** Never fails: the state of connectors counts most while the brokers are in trouble. */
  public static Uni<SinkLags> measure(Tools tools, Overview overview, Duration limit) {
    Set<String> groups =
        overview.connectors().stream()
            .flatMap(connector -> connector.group().stream())
            .collect(Collectors.toSet());
    if (groups.isEmpty()) {
      return Uni.createFrom().item(NONE);
    }
    return tools
        .connect()
        .chain(tools::clusterId)
        .chain(
            id ->
                overview.uses(id)
                    ? read(tools, groups)
                        .map(SinkLags::from)
                        .chain(lags -> lags.notingMissingTopics(tools, overview, id))
                    : Uni.createFrom().item(unknown("The workers use another Kafka cluster")))
        .ifNoItem()
        .after(limit)
        .recoverWithItem(() -> unknown("The brokers don't answer in time"))
        .onFailure()
        .recoverWithItem(cause -> unknown(String.valueOf(cause.getMessage())));
  }

  /** Connect reports a sink as running while it waits for a topic. */
  private Uni<SinkLags> notingMissingTopics(Tools tools, Overview overview, String clusterId) {
    Set<String> named =
        overview.connectors().stream()
            .flatMap(connector -> connector.namedTopics().stream())
            .filter(topic -> !topic.contains("${"))
            .collect(Collectors.toSet());
    if (named.isEmpty()
        || clusterId.isEmpty()
        || overview.workers().stream().noneMatch(it -> it.clusterId().equals(clusterId))) {
      return Uni.createFrom().item(this);
    }
    return tools.topicChecks().lookUp(named).map(found -> noting(overview, found.errors()));
  }

  private SinkLags noting(Overview overview, Map<String, ErrorCode> errors) {
    List<String> missing =
        overview.connectors().stream()
            .flatMap(
                sink ->
                    sink.namedTopics().stream()
                        .filter(topic -> errors.get(topic) == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)
                        .map(topic -> topic + " of " + sink.name()))
            .toList();
    String note = "A sink names a topic that doesn't exist: " + Words.list(missing) + ".";
    return missing.isEmpty()
        ? this
        : new SinkLags(byGroup, Optional.of((problem.orElse("") + " " + note).strip()));
  }

  private static Uni<List<Partial<Map<String, MeasuredLag>>>> read(
      Tools tools, Set<String> groups) {
    if (groups.size() <= MAX_ASKED_SINGLY) {
      return Uni.join()
          .all(groups.stream().map(group -> read(tools, group)).toList())
          .andFailFast();
    }
    return tools
        .groups()
        .listWithLag()
        .map(
            all -> {
              Map<String, MeasuredLag> found = new HashMap<>();
              all.value().forEach(each -> found.put(each.group().name(), each.measured()));
              found.keySet().retainAll(groups);
              return List.of(new Partial<>(found, all.faults()));
            });
  }

  private static Uni<Partial<Map<String, MeasuredLag>>> read(Tools tools, String group) {
    return tools
        .groups()
        .measuredLag(group)
        .map(lag -> new Partial<>(Map.of(group, lag.value()), lag.faults()))
        .onFailure(SinkLags::isMissingGroup)
        .recoverWithItem(new Partial<>(Map.of(), List.of()));
  }

  private static boolean isMissingGroup(Throwable cause) {
    return cause instanceof GofkaException failure
        && failure.code().filter("GROUP_ID_NOT_FOUND"::equals).isPresent();
  }

  /** A lag that lacks a partition would be too small, so it is left out. */
  private static SinkLags from(List<Partial<Map<String, MeasuredLag>>> answers) {
    Map<String, Lag> byGroup = new HashMap<>();
    List<String> reasons = new ArrayList<>();
    answers.forEach(answer -> answer.faults().forEach(fault -> reasons.add(fault.message())));
    for (var answer : answers) {
      answer
          .value()
          .forEach(
              (group, measured) -> {
                var lag = measured.lag();
                if (!measured.unmeasured().isEmpty() || !measured.withoutAge().isEmpty()) {
                  reasons.add("A partition of group " + group + " can't be read");
                } else if (!lag.partitions().isEmpty()) {
                  byGroup.put(group, new Lag(lag.records(), lag.time().toMillis()));
                }
              });
    }
    return new SinkLags(
        byGroup,
        reasons.stream()
            .findFirst()
            .map(reason -> "The lag of some sinks is unknown. " + Words.sentence(reason)));
  }
}
