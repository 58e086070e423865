package io.gofka.tools.clusterfile.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the changes of a topic's settings that can lose records. The default that follows a removed
 * setting isn't known here, so it counts as the worst value.
 */
final class TopicRisks {
  private static final String POLICY = "cleanup.policy";
  private static final String DELETE = "delete";
  private static final String COMPACT = "compact";
  private static final String MIN_ISR = "min.insync.replicas";
  private static final String DURABILITY = "gofka.durability";
  private static final String FSYNC = "fsync";

  private final SettingsDifference difference;
  private final Map<String, String> before;
  private final List<String> risks = new ArrayList<>();

  private TopicRisks(SettingsDifference difference, Map<String, String> before) {
    this.difference = difference;
    this.before = before;
  }

  /**
   * @param before all settings that are in force now
   */
  static List<String> of(SettingsDifference difference, Map<String, String> before) {
    return new TopicRisks(difference, before).find();
  }

  private List<String> find() {
    Set<String> policyBefore = SettingsDifference.items(before.getOrDefault(POLICY, DELETE));
    Set<String> policy =
        difference.removed().contains(POLICY)
            ? Set.of(DELETE, COMPACT)
            : after(POLICY).map(SettingsDifference::items).orElse(policyBefore);
    if (policy.contains(DELETE)) {
      addIf(!policyBefore.contains(DELETE), POLICY, "records beyond the retention");
      addIfLower("retention.ms", "older records");
      addIfLower("retention.bytes", "the oldest records");
    }
    if (policy.contains(COMPACT)) {
      addIf(!policyBefore.contains(COMPACT), POLICY, "all but the last record of each key");
      addIfLower("delete.retention.ms", "tombstones sooner");
      addIfLower("min.compaction.lag.ms", "earlier records of a key sooner");
      addIfLower("max.compaction.lag.ms", "earlier records of a key sooner");
    }
    addIfSwitched("remote.storage.enable", false, "the records in remote storage");
    addIfSwitched("unclean.leader.election.enable", true, "committed records when a leader fails");
    addWeakerAcknowledgements();
    return risks;
  }

  private void addWeakerAcknowledgements() {
    if (before.containsKey(MIN_ISR) && limit(before.get(MIN_ISR)) > 1) {
      addIfLower(MIN_ISR, "acknowledged records when a broker fails");
    }
    if (FSYNC.equals(before.get(DURABILITY))) {
      boolean weaker = after(DURABILITY).filter(it -> !it.strip().equals(FSYNC)).isPresent();
      addIf(
          weaker || difference.removed().contains(DURABILITY),
          DURABILITY,
          "acknowledged records when the power fails");
    }
  }

  private Optional<String> after(String name) {
    return Optional.ofNullable(difference.set().get(name));
  }

  private void addIfLower(String name, String lost) {
    boolean lower = after(name).filter(it -> limit(it) < limit(before.get(name))).isPresent();
    addIf(lower || difference.removed().contains(name), name, lost);
  }

  /** A negative value stands for no limit. The broker refuses a value that is no number. */
  private static long limit(String value) {
    try {
      long number = Long.parseLong(String.valueOf(value).strip());
      return number < 0 ? Long.MAX_VALUE : number;
    } catch (NumberFormatException unknown) {
      return Long.MAX_VALUE;
    }
  }

  private void addIfSwitched(String name, boolean risky, String lost) {
    boolean switched =
        difference.removed().contains(name)
            || after(name).filter(it -> Boolean.parseBoolean(it.strip()) == risky).isPresent();
    addIf(switched && Boolean.parseBoolean(before.get(name)) != risky, name, lost);
  }

  private void addIf(boolean applies, String name, String lost) {
    if (applies) {
      String cause = difference.removed().contains(name) ? "the default of " : "the new ";
      risks.add(cause + name + " can delete " + lost);
    }
  }
}
