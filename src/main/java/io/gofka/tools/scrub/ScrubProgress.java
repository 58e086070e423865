package io.gofka.tools.scrub;

import io.gofka.client.admin.Partial;
import io.gofka.client.connection.Fault;
import io.gofka.common.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides from the brokers' reports when a scrub is over. It is over when every broker has read its
 * replicas, and the first repair of each range has an outcome.
 *
 * <p>A broker that doesn't answer, restarts or makes no progress is a fault, and is not waited for.
 */
public final class ScrubProgress {
  /** Without the scrubbed bytes, which the background scrub of other replicas also raises. */
  private record Work(int replicas, long bytes, long repairing, long repaired) {
    static Work of(BrokerDamage report) {
      return new Work(
          report.waitingReplicas(),
          report.waitingBytes(),
          report.repairingRanges(),
          report.counts().repairedRanges());
    }
  }

  private record Followed(BrokerDamage before, BrokerDamage latest, long changedAtMs) {}

  private final Duration patience;
  private final SortedMap<Integer, Followed> followed = new TreeMap<>();
  private final SortedMap<Integer, BrokerDamage> stuck = new TreeMap<>();
  private final List<Fault> faults;

  /**
   * @param before the reports from before the scrub
   * @param patience how long a broker may make no progress
   */
  public ScrubProgress(Partial<List<BrokerDamage>> before, Duration patience, long nowMs) {
    this.patience = patience;
    this.faults = new ArrayList<>(before.faults());
    before.value().forEach(it -> followed.put(it.brokerId(), new Followed(it, it, nowMs)));
  }

  /** Whether {@link #onReports} needs a report of this broker. */
  public boolean follows(int brokerId) {
    return followed.containsKey(brokerId);
  }

  /** Returns whether the scrub is over. */
  public boolean onReports(Partial<List<BrokerDamage>> reports, long nowMs) {
    faults.addAll(reports.faults());
    Map<Integer, Followed> asked = Map.copyOf(followed);
    followed.clear();
    reports.value().forEach(report -> onReport(asked.get(report.brokerId()), report, nowMs));
    return followed.values().stream().noneMatch(it -> it.latest().isBusy());
  }

  private void onReport(Followed known, BrokerDamage report, long nowMs) {
    int id = report.brokerId();
    long changedAtMs =
        report.isBusy() && Work.of(report).equals(Work.of(known.latest()))
            ? known.changedAtMs()
            : nowMs;
    if (!report.incarnationId().equals(known.before().incarnationId())) {
      fault(id, ErrorCode.BROKER_NOT_AVAILABLE, "it has restarted during the scrub; scrub again");
    } else if (nowMs - changedAtMs > patience.toMillis()) {
      stuck.put(id, report.since(known.before()));
      fault(
          id,
          ErrorCode.REQUEST_TIMED_OUT,
          "its scrub has made no progress for %s s; check its disks, and follow the scrub with 'gofka scrub --status'"
              .formatted(patience.toSeconds()));
    } else {
      followed.put(id, new Followed(known.before(), report, changedAtMs));
    }
  }

  private void fault(int brokerId, ErrorCode code, String why) {
    faults.add(ScrubAdmin.SURVEY.fault(brokerId, code, why));
  }

  /** The latest reports by broker. Their counts begin with this scrub. */
  public Partial<List<BrokerDamage>> reports() {
    SortedMap<Integer, BrokerDamage> all = new TreeMap<>(stuck);
    followed.forEach((id, it) -> all.put(id, it.latest().since(it.before())));
    return new Partial<>(List.copyOf(all.values()), faults);
  }
}
