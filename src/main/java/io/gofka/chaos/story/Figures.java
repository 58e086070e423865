package io.gofka.chaos.story;

import io.gofka.chaos.story.Moment.Partitions;
import io.gofka.dashboard.cluster.ClusterEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** How long the cluster has needed, and what it has cost. Times count from the first fault. */
final class Figures {
  /** Events by which the cluster shows that it has noticed a fault. */
  private static final Set<ClusterEvent.Type> NOTICES =
      EnumSet.of(
          ClusterEvent.Type.BROKER_FENCED,
          ClusterEvent.Type.BROKER_LEFT,
          ClusterEvent.Type.DISK_CHANGED,
          ClusterEvent.Type.RECORDS_DAMAGED,
          ClusterEvent.Type.CONTROLLER_LOST,
          ClusterEvent.Type.CONTROLLER_ELECTED,
          ClusterEvent.Type.LEADERS_MOVED,
          ClusterEvent.Type.LEADERS_LOST,
          ClusterEvent.Type.COPIES_BEHIND);

  private final long beginMs;
  private final Partitions before;
  private final double p99Before;
  private final Set<Integer> victims = new TreeSet<>();
  private Optional<Long> noticedMs = Optional.empty();
  private Optional<Long> leadersMs = Optional.empty();
  private Optional<Long> firstMoveMs = Optional.empty();
  private Optional<Long> fullMs = Optional.empty();
  private double p99;
  private boolean leadersMissed;

  /**
   * @param quiet how the cluster was before, the latest moment last; not empty
   */
  Figures(long beginMs, List<Moment> quiet) {
    this.beginMs = beginMs;
    this.before = quiet.get(quiet.size() - 1).partitions();
    List<Double> times = new ArrayList<>();
    quiet.forEach(moment -> moment.p99().ifPresent(times::add));
    Collections.sort(times);
    this.p99Before = times.isEmpty() ? 0 : times.get(times.size() / 2);
  }

  /** Partitions that this broker leads may need another leader. */
  void addVictim(int brokerId) {
    victims.add(brokerId);
    leadersMissed |= before.ledBy(brokerId).all() > 0;
  }

  void onEvent(ClusterEvent event) {
    if (NOTICES.contains(event.type())) {
      notice(event.atMs());
    }
    boolean hadLeader = event.about().containsKey("broker");
    if (event.type() == ClusterEvent.Type.LEADERS_MOVED && hadLeader && firstMoveMs.isEmpty()) {
      firstMoveMs = Optional.of(event.atMs() - beginMs);
    }
    if (event.type() == ClusterEvent.Type.CONTROLLER_ELECTED && !leadersMissed) {
      leadersMs = Optional.of(Math.max(0, event.atMs() - beginMs));
    }
  }

  /** Events arrive out of order, because nodes report at different times. */
  private void notice(long atMs) {
    if (atMs >= beginMs && atMs - beginMs < noticedMs.orElse(Long.MAX_VALUE)) {
      noticedMs = Optional.of(atMs - beginMs);
    }
  }

  void onMoment(Moment now, boolean faultsRun) {
    Partitions partitions = now.partitions();
    if (partitions.fenced() > before.fenced()
        || partitions.leaderless() > before.leaderless()
        || partitions.behind() > before.behind()
        || (before.controller() && !partitions.controller())) {
      notice(now.atMs());
    }
    leadersMissed |= partitions.leaderless() > before.leaderless();
    int stillLed = victims.stream().mapToInt(id -> partitions.ledBy(id).all()).sum();
    if (leadersMissed
        && leadersMs.isEmpty()
        && noticedMs.isPresent()
        && stillLed == 0
        && partitions.leaderless() <= before.leaderless()) {
      leadersMs = Optional.of(now.atMs() - beginMs);
    }
    if (!partitions.isWhole() || faultsRun) {
      fullMs = Optional.empty();
    } else if (fullMs.isEmpty()) {
      fullMs = Optional.of(now.atMs() - beginMs);
    }
    p99 = Math.max(p99, now.p99().orElse(0));
  }

  boolean isNoticed() {
    return noticedMs.isPresent();
  }

  /** Time to an acknowledgement before the first fault. */
  double p99Before() {
    return p99Before;
  }

  /**
   * When all partitions of the victims had new leaders. If that never happens, as with a partition
   * that has one replica, the time at which the first leaders moved.
   */
  Optional<Long> leadersMs() {
    return leadersMs.or(() -> firstMoveMs);
  }

  /** Since when everything is as it should be; empty while it isn't. */
  Optional<Long> fullMs() {
    return fullMs;
  }

  /** For a fault that has broken no node, so that replicas and leaders don't matter. */
  StoryReport.Recovery reportWithoutTimes(Optional<Long> lost) {
    return new StoryReport.Recovery(
        rounded(p99),
        rounded(p99Before),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        lost);
  }

  StoryReport.Recovery report(Optional<Long> lost) {
    return new StoryReport.Recovery(
        rounded(p99), rounded(p99Before), noticedMs, leadersMs(), fullMs, lost);
  }

  private static double rounded(double ms) {
    return Math.round(ms * 10) / 10.0;
  }
}
