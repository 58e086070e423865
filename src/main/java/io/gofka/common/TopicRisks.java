package io.gofka.common;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the changes of a topic's settings that can lose records. The controllers refuse by these
 * rules, and the tools warn by them.
 */
public final class TopicRisks {
  /** The settings that can have a risk. */
  public static final List<String> SETTINGS =
      Stream.of(TopicRisk.values()).map(TopicRisk::setting).distinct().toList();

  /** A local retention of -2 means the total retention. */
  private static final long SAME_AS_TOTAL = -2;

  private static final String POLICY = TopicRisk.DELETION.setting();
  private static final String TIERING = TopicRisk.END_OF_TIERING.setting();
  private static final String DELETE = "delete";
  private static final String COMPACT = "compact";

  private final Map<String, String> before;
  private final Map<String, String> after;
  private final List<TopicRisk> risks = new ArrayList<>();

  private TopicRisks(Map<String, String> before, Map<String, String> after) {
    this.before = before;
    this.after = after;
  }

  /**
   * @param before the values that are in force now
   * @param after the values that would be in force. A setting that only {@code before} has gets an
   *     unknown value, which counts as the worst
   */
  public static List<TopicRisk> between(Map<String, String> before, Map<String, String> after) {
    return new TopicRisks(before, after).find();
  }

  /** The name of the brokers' default for one of the {@link #SETTINGS}. Tiering has no default. */
  public static String nameAtBrokers(String setting) {
    if (setting.startsWith("delete.") || setting.contains(".compaction.")) {
      return "log.cleaner." + setting;
    }
    return setting.equals(POLICY) || setting.contains("retention.") ? "log." + setting : setting;
  }

  /** Whether retention deletes records of a topic with these values. */
  public static boolean deletes(Map<String, String> values) {
    return hasPolicy(values, DELETE);
  }

  /** A tiered topic is never compacted, although a broker may have that default. */
  private static boolean compacts(Map<String, String> values) {
    return hasPolicy(values, COMPACT) && !isOn(values, TIERING);
  }

  private static boolean hasPolicy(Map<String, String> values, String policy) {
    return Stream.of(values.getOrDefault(POLICY, DELETE).split(",", -1))
        .anyMatch(item -> item.strip().equals(policy));
  }

  private static boolean isOn(Map<String, String> values, String name) {
    return Boolean.parseBoolean(values.getOrDefault(name, "").strip());
  }

  /** The value of a limit; empty if it is unknown or no number, or stands for no limit. */
  public static Optional<Long> limit(Map<String, String> values, String name) {
    try {
      long number = Long.parseLong(values.getOrDefault(name, "").strip());
      return number == SAME_AS_TOTAL && name.startsWith("local.")
          ? limit(values, name.substring("local.".length()))
          : Optional.of(number).filter(it -> it >= 0);
    } catch (NumberFormatException unknown) {
      return Optional.empty();
    }
  }

  private List<TopicRisk> find() {
    if (isUnknown(POLICY) || deletes(after)) {
      addIf(!deletes(before), TopicRisk.DELETION);
      addIfLower(TopicRisk.SHORTER_RETENTION);
      addIfLower(TopicRisk.SMALLER_RETENTION);
    }
    if (isUnknown(POLICY) || compacts(after)) {
      addIf(!compacts(before), TopicRisk.COMPACTION);
      addIfLower(TopicRisk.EARLIER_END_OF_TOMBSTONES);
      addIfLower(TopicRisk.SHORTER_MIN_COMPACTION_LAG);
      addIfLower(TopicRisk.SHORTER_MAX_COMPACTION_LAG);
    }
    addIf(isOn(before, TIERING) && !isOn(after, TIERING), TopicRisk.END_OF_TIERING);
    if (isOn(after, TIERING)) {
      addIfLocalIsLower(TopicRisk.SHORTER_LOCAL_RETENTION);
      addIfLocalIsLower(TopicRisk.SMALLER_LOCAL_RETENTION);
    }
    addWeakerAcknowledgements();
    return risks;
  }

  private void addWeakerAcknowledgements() {
    String unclean = TopicRisk.UNCLEAN_ELECTIONS.setting();
    addIf(
        !isOn(before, unclean) && (isUnknown(unclean) || isOn(after, unclean)),
        TopicRisk.UNCLEAN_ELECTIONS);
    if (limit(before, TopicRisk.FEWER_INSYNC_REPLICAS.setting()).orElse(1L) > 1) {
      addIfLower(TopicRisk.FEWER_INSYNC_REPLICAS);
    }
    addIf(
        syncs(before) && (isUnknown(TopicRisk.NO_FSYNC.setting()) || !syncs(after)),
        TopicRisk.NO_FSYNC);
  }

  private static boolean syncs(Map<String, String> values) {
    return !values.getOrDefault(TopicRisk.NO_FSYNC.setting(), "").strip().equalsIgnoreCase("os");
  }

  private boolean isUnknown(String name) {
    return before.containsKey(name) && !after.containsKey(name);
  }

  /** A local retention that only follows the total retention is no risk of its own. */
  private void addIfLocalIsLower(TopicRisk risk) {
    String total = risk.setting().substring("local.".length());
    if (!limit(after, risk.setting()).equals(limit(after, total))) {
      addIfLower(risk);
    }
  }

  private void addIfLower(TopicRisk risk) {
    String name = risk.setting();
    addIf(
        isUnknown(name)
            || limit(after, name).orElse(Long.MAX_VALUE)
                < limit(before, name).orElse(Long.MAX_VALUE),
        risk);
  }

  private void addIf(boolean applies, TopicRisk risk) {
    if (applies) {
      risks.add(risk);
    }
  }
}
