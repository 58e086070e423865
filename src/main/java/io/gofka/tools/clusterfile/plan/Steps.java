package io.gofka.tools.clusterfile.plan;

import io.gofka.tools.clusterfile.ClusterState.Gap;
import io.gofka.tools.clusterfile.Problem;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects a plan. Deletions come after all other changes, so that a plan that stops halfway has
 * taken nothing away before its replacement exists.
 */
final class Steps {
  private final boolean deletes;
  private final List<Change> changes = new ArrayList<>();
  private final List<Change> deletions = new ArrayList<>();
  private final List<Change> last = new ArrayList<>();
  private final List<Change> withheld = new ArrayList<>();
  private final List<Problem> conflicts = new ArrayList<>();

  Steps(boolean deletes) {
    this.deletes = deletes;
  }

  boolean deletes() {
    return deletes;
  }

  void add(Change change) {
    changes.add(change);
  }

  /** For a change that would forbid later changes. The first of these is carried out last. */
  void addLast(Change change) {
    last.add(0, change);
  }

  void delete(Change deletion) {
    (deletes ? deletions : withheld).add(deletion);
  }

  void conflict(int line, String message) {
    conflicts.add(new Problem(line, message));
  }

  ChangePlan plan(List<Gap> gaps) {
    List<Change> all = new ArrayList<>(changes);
    all.addAll(deletions);
    all.addAll(last);
    return new ChangePlan(all, withheld, conflicts, gaps);
  }
}
