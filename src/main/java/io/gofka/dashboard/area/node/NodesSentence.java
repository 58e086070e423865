package io.gofka.dashboard.area.node;

import io.gofka.common.Words;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.ReportedDisk;
import io.gofka.dashboard.report.ReportedSetAside;
import io.gofka.tools.doctor.cluster.DiskChecks;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Whether all nodes answer, and the disk that is full first.
 *
 * @param said what counts
 * @param rest what else is to be known
 */
record NodesSentence(String said, String rest) {
  private static final double GB = 1e9;

  private record Fullest(String node, ReportedDisk disk) {}

  static NodesSentence of(Collection<NodeState> nodes, List<NodeTrouble> troubles) {
    return of(nodes, troubles, "node");
  }

  /**
   * @param noun broker, if the list lacks the controllers
   */
  static NodesSentence of(Collection<NodeState> nodes, List<NodeTrouble> troubles, String noun) {
    int count = nodes.size();
    long heard = nodes.stream().filter(node -> node.heardAtMs() > 0).count();
    if (troubles.isEmpty() && heard < count) {
      return new NodesSentence(
          heard + " of " + count + (heard == 1 ? " nodes has" : " nodes have") + " reported.",
          "The others are registered; this page waits for their figures.");
    }
    if (troubles.isEmpty()) {
      return new NodesSentence(
          count == 1 ? "The " + noun + " answers." : "All " + count + " " + noun + "s answer.",
          storage(nodes));
    }
    String others =
        count == 1
            ? ""
            : count == 2
                ? " The other " + noun + " is up."
                : " The other " + (count - 1) + " are up.";
    NodeTrouble first = troubles.get(0);
    return troubles.size() == 1
        ? new NodesSentence(
            Words.capital(first.who()) + " needs attention.", "It " + rest(first) + "." + others)
        : new NodesSentence(
            troubles.size() + " of " + count + " nodes need attention.",
            Words.capital(first.sentence()) + ".");
  }

  private static String rest(NodeTrouble trouble) {
    return trouble.what() + (trouble.onPurpose() ? ", on purpose" : "");
  }

  /** Set-aside records matter more than free space, unless a disk is nearly full. */
  private static String storage(Collection<NodeState> nodes) {
    boolean isScarce =
        nodes.stream()
            .flatMap(node -> ReportedDisk.fullest(node).stream())
            .anyMatch(disk -> disk.freePart() < DiskChecks.SCARCE);
    List<String> names =
        nodes.stream()
            .filter(node -> node.section(ReportedSetAside.SECTION).kept() > 0)
            .map(NodeName::of)
            .toList();
    String more = isScarce ? " " + disks(nodes) : "";
    return switch (names.size()) {
      case 0 -> disks(nodes);
      case 1 -> names.get(0) + " has set records aside." + more;
      default -> names.size() + " brokers have set records aside." + more;
    };
  }

  private static String disks(Collection<NodeState> nodes) {
    return nodes.stream()
        .flatMap(
            node ->
                ReportedDisk.fullest(node)
                    .map(disk -> new Fullest(NodeName.of(node), disk))
                    .stream())
        .min(Comparator.comparingDouble(fullest -> fullest.disk().freePart()))
        .map(
            fullest ->
                String.format(
                    Locale.ROOT,
                    fullest.disk().freePart() < DiskChecks.SCARCE
                        ? "The disk of %s is nearly full: %.0f\u00a0GB are left."
                        : "The fullest disk is on %s, with %.0f\u00a0GB free.",
                    fullest.node().toLowerCase(Locale.ROOT),
                    fullest.disk().free() / GB))
        .orElse("");
  }
}
