package io.gofka.tools.clusterfile.plan;

import io.gofka.tools.clusterfile.ClusterState.Gap;
import io.gofka.tools.clusterfile.Problem;
import java.util.List;

/**
 * How a cluster differs from a file.
 *
 * @param changes in the order in which they are carried out
 * @param withheld deletions that the plan's options don't allow
 * @param conflicts differences that no change of a plan removes, such as too many partitions
 * @param gaps what could not be compared; the plan has no change for it
 */
public record ChangePlan(
    List<Change> changes, List<Change> withheld, List<Problem> conflicts, List<Gap> gaps) {
  public ChangePlan {
    changes = List.copyOf(changes);
    withheld = List.copyOf(withheld);
    conflicts = List.copyOf(conflicts);
    gaps = List.copyOf(gaps);
  }

  /** Whether a difference is known. With gaps, there may be more. */
  public boolean hasDrift() {
    return !changes.isEmpty() || !withheld.isEmpty() || !conflicts.isEmpty();
  }
}
