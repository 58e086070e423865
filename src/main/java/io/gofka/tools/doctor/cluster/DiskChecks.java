package io.gofka.tools.doctor.cluster;

import io.gofka.common.Counts;
import io.gofka.common.DiskHealth;
import io.gofka.common.Words;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedDirectory;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedNode;
import io.gofka.tools.aside.BrokerFolder;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.doctor.cluster.ClusterFacts.LogDirectory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Judges the disks of the data and log directories. */
public final class DiskChecks {
  /** A disk counts as nearly full when less than this part is free, as in the alert rules. */
  public static final double SCARCE = 0.15;

  private static final double CRITICAL = 0.05;

  static final String RECOVERY_HOLD = "gofka.recovery.hold";

  private DiskChecks() {}

  static List<Finding> disks(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.DISKS);
    Map<String, Double> freeParts = new TreeMap<>();
    for (LogDirectory directory : verdict.use(facts.directories())) {
      String place = directory.path() + " on node " + directory.brokerId();
      if (directory.isOffline()) {
        verdict.fail(
            Cause.DIRECTORY_OFFLINE,
            "The log directory " + place + " is offline.",
            "Repair or replace its disk; the broker's log has the error.");
      } else if (directory.totalBytes() > 0) {
        freeParts.put(place, (double) directory.usableBytes() / directory.totalBytes());
      } else {
        verdict.gap("The free space of " + place + " is unknown.");
      }
    }
    // Only these descriptions have the directories of the metadata.
    for (DescribedNode node : verdict.use(facts.describedNodes())) {
      for (DescribedDirectory directory : node.directories()) {
        String place = directory.path() + " on node " + ClusterFacts.nameOf(node);
        judgeHealth(place, DiskHealth.of(directory.diskHealth()), verdict);
        if (directory.totalBytes() > 0) {
          freeParts.put(place, (double) directory.usableBytes() / directory.totalBytes());
        } else {
          verdict.gap("The free space of " + place + " is unknown.");
        }
      }
    }
    freeParts.forEach((place, free) -> judge(place, free, verdict));
    if (verdict.use(facts.shared()).stream().anyMatch(ClusterFacts.SharedSettings::recoveryHold)) {
      verdict.warn(
          Cause.RECOVERY_HOLD,
          RECOVERY_HOLD + " is set: retention, compaction and mirrors pause, so the disks fill up.",
          "Check the users, the ACLs and the settings of the topics, then run 'gofka metadata end-hold'.");
    }
    double least = freeParts.values().stream().min(Comparator.naturalOrder()).orElse(1.0);
    return verdict.orPassed("The fullest disk has " + percent(least) + " free.");
  }

  /** Folders that expire come from ordinary failovers, and are no problem. */
  static List<Finding> setAside(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.SET_ASIDE);
    List<BrokerFolder> folders = verdict.use(facts.setAside());
    List<String> kept =
        folders.stream()
            .filter(BrokerFolder::isKept)
            .map(it -> it.partition() + " on broker " + it.brokerId())
            .distinct()
            .toList();
    if (!kept.isEmpty()) {
      verdict.warn(
          Cause.RECORDS_SET_ASIDE,
          "Records of %s are set aside. No consumer gets them, and they may be the last copy of committed records."
              .formatted(Words.list(kept)),
          "'gofka set-aside' lists the folders. Save what you need with 'gofka set-aside print FOLDER', then run 'gofka set-aside delete FOLDER'.");
    }
    return verdict.orPassed(
        folders.isEmpty()
            ? "Nothing is set aside."
            : "Only as a precaution: "
                + Counts.of(folders.size(), "folder")
                + ", which will expire.");
  }

  private static void judgeHealth(String place, DiskHealth health, Verdict verdict) {
    String text = "The disk of " + place + " " + health.predicate() + ".";
    if (health.isStalled()) {
      verdict.fail(
          Cause.DISK_STALLED,
          text,
          "Check the device, its connection and the kernel's log, or take load off the disk. The node needs no restart.");
    } else if (health == DiskHealth.RECOVERING) {
      verdict.warn(Cause.DISK_STALLED, text, "Look for the cause in the kernel's log.");
    }
  }

  /** The ids of the nodes with a disk that is stalled, or was within the last minute. */
  static Set<Integer> stalledNodes(ClusterFacts facts) {
    return facts.nodes().items().stream()
        .filter(
            node ->
                node.directories().stream()
                    .anyMatch(it -> DiskHealth.of(it.diskHealth()).isStalledOrRecovering()))
        .map(DescribedNode::nodeId)
        .collect(Collectors.toSet());
  }

  private static void judge(String place, double freePart, Verdict verdict) {
    String text = "The disk of " + place + " has only " + percent(freePart) + " free.";
    String remedy =
        "Enlarge the disk, lower retention.ms or retention.bytes, or move replicas away.";
    if (freePart < CRITICAL) {
      verdict.fail(Cause.DISK_NEARLY_FULL, text, remedy);
    } else if (freePart < SCARCE) {
      verdict.warn(Cause.DISK_NEARLY_FULL, text, remedy);
    }
  }

  private static String percent(double part) {
    return (int) (100 * part) + "%";
  }
}
