package io.gofka.tools.doctor.cluster;

import io.gofka.common.Counts;
import io.gofka.common.DiskHealth;
import io.gofka.common.ShellCommand;
import io.gofka.common.Words;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.SyncTrouble;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedDirectory;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedNode;
import io.gofka.tools.aside.BrokerFolder;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.doctor.cluster.ClusterFacts.LogDirectory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  /** The space of a directory's disk, and the kept folders in that directory. */
  private record Space(int nodeId, long totalBytes, long usableBytes, long keptBytes) {
    double freePart() {
      return (double) usableBytes / totalBytes;
    }

    double keptPart() {
      return (double) keptBytes / totalBytes;
    }

    boolean isFilledByKept() {
      return freePart() < SCARCE && keptPart() >= CRITICAL;
    }
  }

  static List<Finding> disks(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.DISKS);
    Map<String, Space> spaces = spaces(facts);
    for (LogDirectory directory : verdict.use(facts.directories())) {
      String place = placeOf(directory);
      if (directory.isOffline()) {
        verdict.fail(
            Cause.DIRECTORY_OFFLINE,
            "The log directory " + place + " is offline.",
            Optional.ofNullable(spaces.get(place))
                .filter(space -> space.freePart() < CRITICAL)
                .map(space -> "Its disk is full. " + remedyFor(space))
                .orElse("Repair or replace its disk; the broker's log has the error."));
      } else if (directory.totalBytes() <= 0) {
        verdict.gap("The free space of " + place + " is unknown.");
      }
    }
    for (DescribedNode node : verdict.use(facts.describedNodes())) {
      for (DescribedDirectory directory : node.directories()) {
        String place = placeOf(node, directory);
        judgeHealth(place, DiskHealth.of(directory.diskHealth()), verdict);
        judgeSyncs(place, directory, verdict);
        if (directory.totalBytes() <= 0) {
          verdict.gap("The free space of " + place + " is unknown.");
        }
      }
    }
    spaces.forEach((place, space) -> judge(place, space, verdict));
    if (verdict.use(facts.shared()).stream().anyMatch(ClusterFacts.SharedSettings::recoveryHold)) {
      verdict.warn(
          Cause.RECOVERY_HOLD,
          RECOVERY_HOLD + " is set: retention, compaction and mirrors pause, so the disks fill up.",
          "Check the users, the ACLs and the settings of the topics, then run 'gofka metadata end-hold'.");
    }
    double least = spaces.values().stream().mapToDouble(Space::freePart).min().orElse(1.0);
    return verdict.orPassed("The fullest disk has " + percent(least) + " free.");
  }

  /** By place. Only the nodes' descriptions have the directories of the metadata. */
  private static Map<String, Space> spaces(ClusterFacts facts) {
    Map<String, Space> spaces = new TreeMap<>();
    for (LogDirectory each : facts.directories().items()) {
      if (each.totalBytes() > 0) {
        long keptBytes = keptBytes(facts, each.brokerId(), each.path());
        spaces.put(
            placeOf(each),
            new Space(each.brokerId(), each.totalBytes(), each.usableBytes(), keptBytes));
      }
    }
    for (DescribedNode node : facts.describedNodes().items()) {
      for (DescribedDirectory each : node.directories()) {
        if (each.totalBytes() > 0) {
          long keptBytes = keptBytes(facts, node.nodeId(), each.path());
          spaces.put(
              placeOf(node, each),
              new Space(node.nodeId(), each.totalBytes(), each.usableBytes(), keptBytes));
        }
      }
    }
    return spaces;
  }

  private static long keptBytes(ClusterFacts facts, int brokerId, String path) {
    return facts.setAside().items().stream()
        .filter(it -> it.isKept() && it.brokerId() == brokerId)
        .filter(it -> it.listed().directory().equals(path))
        .mapToLong(it -> it.listed().sizeBytes())
        .sum();
  }

  private static String placeOf(LogDirectory directory) {
    return directory.path() + " on node " + directory.brokerId();
  }

  private static String placeOf(DescribedNode node, DescribedDirectory directory) {
    return directory.path() + " on node " + ClusterFacts.nameOf(node);
  }

  /** Folders that expire come from ordinary failovers, and are no problem. */
  static List<Finding> setAside(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.SET_ASIDE);
    List<BrokerFolder> folders = verdict.use(facts.setAside());
    spaces(facts).forEach((place, space) -> judgeKept(place, space, verdict));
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

  private static void judgeKept(String place, Space space, Verdict verdict) {
    if (!space.isFilledByKept()) {
      return;
    }
    Finding finding =
        Finding.warning(
            Check.SET_ASIDE,
            Cause.KEPT_FOLDERS_FILL_DISK,
            "Kept folders take %s of the disk of %s, which has only %s free."
                .formatted(percent(space.keptPart()), place, percent(space.freePart())),
            "'%s' lists the folders. Save what you need with 'gofka set-aside print FOLDER', then run 'gofka set-aside delete FOLDER'."
                .formatted(ShellCommand.of("gofka set-aside --broker %s", space.nodeId())));
    verdict.add(space.freePart() < CRITICAL ? finding.withStatus(Finding.Status.FAILURE) : finding);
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

  private static void judgeSyncs(String place, DescribedDirectory directory, Verdict verdict) {
    SyncTrouble trouble =
        GofkaField.SYNC_TROUBLE.in(directory.unknownTaggedFields()).orElse(SyncTrouble.NONE);
    boolean isExplained = DiskHealth.of(directory.diskHealth()).isStalledOrRecovering();
    if (trouble.slowMeanMs() > 0 && !isExplained) {
      verdict.warn(
          Cause.DISK_TOO_SLOW,
          "The disk of %s is too slow for its load: for most of the last minute, appends have waited %s ms on average for a sync."
              .formatted(place, trouble.slowMeanMs()),
          "Give the disk more IOPS or throughput, or move partitions to other disks or brokers. Topics that may lose acknowledged records in a power failure can use gofka.durability=os.");
    }
    if (trouble.wasJournalDamaged()) {
      verdict.warn(
          Cause.JOURNAL_DAMAGED,
          "The node's start found the journal of %s damaged, incomplete, or with records that don't continue their logs. If only the process had ended, no record is lost. After a power failure, partitions without another replica may lack acknowledged records."
              .formatted(place),
          "Check the disk, and that nothing deletes the journal's files. Have producers send their last records again. If the node's log names *.journal.damaged files, keep them: they have records that couldn't be restored. The node's next start ends this warning.");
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

  private static void judge(String place, Space space, Verdict verdict) {
    double freePart = space.freePart();
    String text = "The disk of " + place + " has only " + percent(freePart) + " free.";
    String remedy = remedyFor(space);
    if (freePart < CRITICAL) {
      verdict.fail(Cause.DISK_NEARLY_FULL, text, remedy);
    } else if (freePart < SCARCE) {
      verdict.warn(Cause.DISK_NEARLY_FULL, text, remedy);
    }
  }

  private static String remedyFor(Space space) {
    return space.isFilledByKept()
        ? "Delete the kept folders that 'gofka set-aside' lists, or enlarge the disk."
        : "Enlarge the disk, lower retention.ms or retention.bytes, or move replicas away.";
  }

  private static String percent(double part) {
    return (int) (100 * part) + "%";
  }
}
