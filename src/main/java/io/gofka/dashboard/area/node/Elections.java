package io.gofka.dashboard.area.node;

import io.gofka.common.Words;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.ReportedRaft;
import io.gofka.dashboard.report.ReportedRaft.Election;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The last elections, put together from the reports of all controllers. */
final class Elections {
  static final int MOST = 10;

  /** Of two reports, that of the node without a leader for longer knows more of it. */
  private static final Comparator<Election> KNOWS_LESS =
      Comparator.comparing((Election election) -> !election.why().isEmpty())
          .thenComparingLong(Election::ms);

  private Elections() {}

  /** The newest first. */
  static List<Election> of(Collection<NodeState> nodes) {
    SortedMap<Long, Election> byTerm = new TreeMap<>(Comparator.reverseOrder());
    for (NodeState node : nodes) {
      for (Election election : node.section(ReportedRaft.SECTION).elections()) {
        byTerm.merge(
            election.term(),
            election,
            (known, other) -> KNOWS_LESS.compare(known, other) < 0 ? other : known);
      }
    }
    List<Election> newest = new ArrayList<>(byTerm.values());
    return newest.subList(0, Math.min(MOST, newest.size()));
  }

  /** A reason as a sentence that names controllers as the pages do. */
  static String sentence(String why, Collection<NodeState> nodes) {
    String sentence = why;
    for (NodeState node : nodes) {
      sentence =
          sentence.replaceAll(
              "(?<![\\w.-])" + Pattern.quote(node.nodeId()) + "(?![\\w-])",
              "controller " + node.id());
    }
    return Words.sentence(sentence);
  }
}
