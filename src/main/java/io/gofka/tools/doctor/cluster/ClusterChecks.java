package io.gofka.tools.doctor.cluster;

import io.gofka.client.OpenTransaction;
import io.gofka.common.Counts;
import io.gofka.common.Words;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** All checks of a cluster. */
public final class ClusterChecks {
  private ClusterChecks() {}

  public static List<Finding> of(ClusterFacts facts) {
    return Stream.of(
            NodeChecks.nodes(facts),
            ReplicaChecks.replicas(facts),
            ReplicaChecks.racks(facts),
            ReplicaChecks.minInsyncReplicas(facts),
            RetentionCheck.of(facts),
            DiskChecks.disks(facts),
            DiskChecks.setAside(facts),
            DamageChecks.damage(facts),
            NodeChecks.certificates(facts),
            NodeChecks.clocks(facts),
            transactions(facts),
            NodeChecks.versions(facts),
            AccessChecks.access(facts),
            ProtectionCheck.of(facts))
        .flatMap(List::stream)
        .toList();
  }

  /** For a cluster that the client doesn't get into. */
  public static List<Finding> skipped() {
    return Stream.of(Check.values()).filter(Check::isOfEveryCluster).map(Finding::skipped).toList();
  }

  private static List<Finding> transactions(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.TRANSACTIONS);
    List<OpenTransaction> open = verdict.use(facts.transactions());
    List<String> orphaned = new ArrayList<>();
    List<String> hanging = new ArrayList<>();
    for (OpenTransaction each : open.stream().filter(OpenTransaction::isHanging).toList()) {
      (each.state() == OpenTransaction.State.ORPHANED ? orphaned : hanging).add(each.name());
    }
    String remedy =
        "'gofka transactions --hanging' lists them; 'gofka transactions end' aborts them.";
    if (!orphaned.isEmpty()) {
      verdict.fail(
          Cause.TRANSACTION_ORPHANED,
          "No coordinator knows the open transactions of %s. They never end, and consumers of committed records stop at them."
              .formatted(Words.list(orphaned)),
          remedy);
    }
    if (!hanging.isEmpty()) {
      verdict.warn(
          Cause.TRANSACTION_HANGS,
          "Transactions of %s have been open for over a minute. Consumers of committed records wait for them."
              .formatted(Words.list(hanging)),
          remedy);
    }
    return verdict.orPassed("No transaction hangs; " + Counts.text(open.size()) + " open.");
  }
}
