package io.gofka.chaos.story;

import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.metadata.image.PartitionCount;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * How the cluster recovers from one or more faults, written line by line while it happens.
 *
 * <pre>
 * BROKEN     → RECOVERING   the last fault has ended
 * RECOVERING → CHECKING     all replicas have been in sync for a second, and the leaders and nodes
 *                           are back or have had a minute
 * CHECKING   → OVER         it is known whether records were lost, or nobody can know
 * any        → BROKEN       another fault begins
 * RECOVERING → OVER         the cluster has not recovered in ten minutes
 * </pre>
 *
 * <p>Only when every checker has looked for every record that was acknowledged before the recovery
 * does the story say that none was lost. Confined to one thread; all times are milliseconds since
 * 1970.
 */
public final class Story {
  /** Where the story is. */
  public enum State {
    BROKEN,
    RECOVERING,
    CHECKING,
    OVER
  }

  /** What it came to. */
  public enum Outcome {
    /** The cluster is whole, and no checked record is missing. */
    RECOVERED,
    /** The cluster is whole, and acknowledged records are missing or a broker has lost data. */
    LOST,
    /** The cluster is whole; nobody has counted records. */
    UNCHECKED,
    /** The cluster isn't whole yet. */
    BROKEN
  }

  static final long STEADY_MS = 1_000;
  static final long PATIENCE_MS = 600_000;
  static final long CHECK_MS = 60_000;

  /** Leaders may stay away by the controller's settings, and nodes may stay down. */
  static final long RETURN_MS = 60_000;

  /** Producers notice that an answer takes so long. */
  static final long WAITING_MS = 500;

  /** On a busy machine, only what takes so many times longer than before is worth a line. */
  private static final double UNUSUAL = 2;

  private static final Set<ClusterEvent.Type> TOLD =
      EnumSet.of(
          ClusterEvent.Type.CONTROLLER_ELECTED,
          ClusterEvent.Type.CONTROLLER_LOST,
          ClusterEvent.Type.BROKER_REGISTERED,
          ClusterEvent.Type.BROKER_FENCED,
          ClusterEvent.Type.BROKER_BACK,
          ClusterEvent.Type.BROKER_LEFT,
          ClusterEvent.Type.DATA_LOST,
          ClusterEvent.Type.DISK_CHANGED,
          ClusterEvent.Type.RECORDS_DAMAGED,
          ClusterEvent.Type.RECORDS_REPAIRED,
          ClusterEvent.Type.LEADERS_MOVED,
          ClusterEvent.Type.LEADERS_LOST,
          ClusterEvent.Type.COPIES_BEHIND,
          ClusterEvent.Type.COPIES_IN_SYNC,
          ClusterEvent.Type.GROUP_CHANGED);

  private record Fault(String text, long beginMs, OptionalLong endMs) {}

  private final String id;
  private final String title;
  private final long beginMs;
  private final Timeline timeline;
  private final Map<String, Fault> faults = new TreeMap<>();

  /** The brokers of the faults that have begun before any fault has ended. */
  private final Set<Integer> firstVictims = new HashSet<>();

  private final Curve curve = new Curve();
  private final CheckedRecords checked;
  private final AwaitedRepairs repairs = new AwaitedRepairs();
  private final Moment before;
  private final double p99Before;
  private double p99;
  private State state = State.BROKEN;
  private Outcome outcome = Outcome.BROKEN;
  private Moment latest;

  /** Since when no fault runs and all replicas are in sync. */
  private Optional<Long> wholeSinceMs = Optional.empty();

  private boolean wholeTold;
  private long checkingSinceMs;
  private Optional<Long> lost = Optional.empty();
  private long unsettledAtMs;
  private boolean producersWait;
  private boolean outageTold;
  private int stuck;
  private boolean moreToCome;
  private boolean nodeBroken;
  private boolean dataLost;

  /**
   * @param title what is tried, such as {@code kill, broker 2, 10 s}
   * @param quiet how the cluster was before, the latest moment last; not empty
   */
  public Story(String id, String title, long beginMs, List<Moment> quiet) {
    this.id = id;
    this.title = title;
    this.beginMs = beginMs;
    this.timeline = new Timeline(beginMs);
    this.latest = quiet.get(quiet.size() - 1);
    this.before = latest;
    this.checked = new CheckedRecords(latest.checks());
    double[] times = quiet.stream().flatMapToDouble(it -> it.p99().stream()).sorted().toArray();
    this.p99Before = times.length == 0 ? 0 : times[times.length / 2];
    quiet.forEach(moment -> curve.add(moment.atMs(), moment.records()));
  }

  public String id() {
    return id;
  }

  public boolean isOver() {
    return state == State.OVER;
  }

  public boolean hasFaults() {
    return !faults.isEmpty();
  }

  public Outcome outcome() {
    return outcome;
  }

  /** Whether the cluster is whole again and no fault runs, so that the next one may begin. */
  public boolean isCalm(long nowMs) {
    return wholeSinceMs.filter(sinceMs -> nowMs - sinceMs >= STEADY_MS).isPresent();
  }

  /** Whether more faults are to come, so that the story isn't over before. */
  public void expectMore(boolean more) {
    moreToCome = more;
  }

  // ---- Events.

  /**
   * A fault of a node has begun.
   *
   * @param text such as “Broker 2 was killed”
   * @param broker whose partitions may need other leaders
   */
  public void onFault(String faultId, String text, OptionalInt broker, String by, long orderedMs) {
    nodeBroken = true;
    begin(faultId, text, broker, by, orderedMs);
  }

  /** A record was damaged. The cluster isn't whole before this broker has repaired the record. */
  public void onDamage(String faultId, String text, int broker, String by, long orderedMs) {
    repairs.onDamage(broker, orderedMs);
    onFault(faultId, text, OptionalInt.empty(), by, orderedMs);
  }

  /** A fault of a consumer has begun. */
  public void onConsumerFault(String faultId, String text, String by, long orderedMs) {
    begin(faultId, text, OptionalInt.empty(), by, orderedMs);
  }

  private void begin(String faultId, String text, OptionalInt broker, String by, long orderedMs) {
    long atMs = faults.isEmpty() ? beginMs : orderedMs; // The story begins with the first one.
    if (faults.values().stream().allMatch(fault -> fault.endMs.isEmpty())) {
      broker.ifPresent(firstVictims::add);
    }
    PartitionCount led =
        broker.isPresent() ? latest.partitions().ledBy(broker.getAsInt()) : PartitionCount.NONE;
    faults.put(faultId, new Fault(text, atMs, OptionalLong.empty()));
    state = State.BROKEN;
    wholeSinceMs = Optional.empty();
    wholeTold = false;
    outageTold = false;
    String origin = by.equals(Arguments.UNNAMED_CALLER) ? " from the dashboard" : ", by " + by;
    add(atMs, "fault", text + origin + "." + (led.all() == 0 ? "" : " It led " + led.text() + "."));
  }

  /** Whether only consumers were broken, and no replica or leader was affected meanwhile. */
  private boolean concernsOnlyConsumers() {
    return !faults.isEmpty() && !nodeBroken && timeline.noticedMs().isEmpty();
  }

  /**
   * A fault has ended, by itself or because it was undone.
   *
   * @param text such as “Broker 2 was started again”
   */
  public void onFaultEnded(String faultId, String text, long atMs) {
    Fault fault = faults.get(faultId);
    if (fault == null || fault.endMs.isPresent()) {
      return;
    }
    faults.put(faultId, new Fault(fault.text, fault.beginMs, OptionalLong.of(atMs)));
    add(atMs, "info", text + ".");
    if (!isBroken()) {
      state = State.RECOVERING;
    }
  }

  private boolean isBroken() {
    return faults.values().stream().anyMatch(fault -> fault.endMs.isEmpty());
  }

  /** Called with each event again and again, because one about partitions grows. */
  public void onEvent(ClusterEvent event) {
    if (isOver() || event.atMs() < beginMs || !TOLD.contains(event.type())) {
      return;
    }
    repairs.onEvent(event);
    dataLost |= event.type() == ClusterEvent.Type.DATA_LOST;
    timeline.onEvent(event, latest.atMs());
  }

  /** How the cluster is now; called several times a second. */
  public void onMoment(Moment now) {
    if (isOver()) {
      return;
    }
    latest = now;
    curve.add(now.atMs(), now.records());
    p99 = Math.max(p99, now.p99().orElse(0));
    checked.onChecks(now.checks());
    watchClients(now);
    watchReplicas(now);
    if (state == State.CHECKING && wholeSinceMs.isEmpty()) {
      state = State.RECOVERING;
    }
    if (state == State.RECOVERING) {
      awaitRecovery(now.atMs());
    }
    if (state == State.CHECKING) {
      check(now);
    }
  }

  private void watchReplicas(Moment now) {
    if (state == State.BROKEN || repairs.arePending(now) || !now.partitions().isWhole()) {
      wholeSinceMs = Optional.empty();
      wholeTold = false;
    } else if (wholeSinceMs.isEmpty()) {
      wholeSinceMs = Optional.of(now.atMs());
      unsettledAtMs = now.atMs();
    } else if (!wholeTold && isCalm(now.atMs()) && !concernsOnlyConsumers()) {
      wholeTold = true;
      timeline.addInSync(wholeSinceMs.get());
    }
  }

  private void awaitRecovery(long nowMs) {
    if (!isCalm(nowMs)) {
      if (nowMs - lastEndMs() > PATIENCE_MS) {
        finish(Outcome.BROKEN, "bad", "The cluster has not recovered in 10 minutes.");
      }
    } else if (isSomethingAway() && nowMs - wholeSinceMs.orElseThrow() < RETURN_MS) {
      unsettledAtMs = nowMs;
    } else if (!moreToCome) {
      state = State.CHECKING;
      checkingSinceMs = nowMs;
      tellMissingRepairs(nowMs);
      tellLeadersThatStayAway(nowMs);
    }
  }

  /** Whether preferred leaders or nodes that were there before the fault have yet to return. */
  private boolean isSomethingAway() {
    return displaced().all() > 0 || !before.silentNodes().containsAll(latest.silentNodes());
  }

  private PartitionCount displaced() {
    return latest.partitions().displacedSince(before.partitions());
  }

  private void tellMissingRepairs(long atMs) {
    for (int broker : repairs.takeUnreported()) {
      add(
          atMs,
          "warn",
          "Broker "
              + broker
              + " has reported no repair, and knows of no damage. The batch may have been deleted"
              + " before the scrub read it.");
    }
  }

  private void tellLeadersThatStayAway(long atMs) {
    if (displaced().all() > 0) {
      add(
          atMs,
          "warn",
          "After a minute, the preferred leaders are not back for "
              + displaced().text()
              + ". A broker that keeps failing waits longer; see also auto.leader.rebalance.enable"
              + " and leader.imbalance.check.interval.seconds.");
    }
  }

  private long lastEndMs() {
    return faults.values().stream()
        .mapToLong(fault -> fault.endMs.orElse(beginMs))
        .max()
        .orElse(beginMs);
  }

  private void watchClients(Moment now) {
    Collection<Moment.Check> checks = now.checks().values();
    long pendingMs = checks.stream().mapToLong(Moment.Check::pendingMs).max().orElse(0);
    boolean isLate = pendingMs >= Math.max(WAITING_MS, UNUSUAL * p99Before);
    if (isLate && !producersWait && !outageTold) {
      producersWait = true;
      add(now.atMs(), "warn", "Producers wait for the acknowledgement of some records.");
    } else if (!isLate && producersWait && !checked.hasACheckerStopped()) {
      producersWait = false;
      outageTold = true; // Once for each fault.
      add(now.atMs(), "ok", "All producers get acknowledgements again.");
    }
    int stuckNow = checks.stream().mapToInt(Moment.Check::stuck).sum();
    if (stuckNow > 0 && stuck == 0) {
      add(now.atMs(), "warn", counted(stuckNow, "consumer group") + " can't read everything.");
    } else if (stuckNow == 0 && stuck > 0 && !checked.hasACheckerStopped()) {
      add(now.atMs(), "ok", "All consumer groups read again.");
    }
    stuck = stuckNow;
  }

  /**
   * Every record that was acknowledged before the cluster had settled must have been looked for.
   */
  private void check(Moment now) {
    boolean isChecked = checked.areCheckedUntil(unsettledAtMs);
    if (!isChecked && now.atMs() - checkingSinceMs <= CHECK_MS) {
      return;
    }
    long missing = checked.lost();
    if (missing > 0) {
      lost = Optional.of(missing);
      String atLeast = isChecked && !checked.hasACheckerStopped() ? "" : "At least ";
      String verb = missing == 1 ? " is" : " are";
      finish(
          Outcome.LOST, "bad", atLeast + counted(missing, "acknowledged record") + verb + " lost.");
    } else if (checked.hasACheckerStopped()) {
      finishUnchecked("warn", "a node that checked them has stopped");
    } else if (!isChecked) {
      finishUnchecked("warn", "they could not be read back within a minute");
    } else if (checked.haveLostRecordsReturned()) {
      finishUnchecked(
          "info", "records that were lost earlier have returned, which hides new losses");
    } else if (checked.acked() <= 0) {
      finishUnchecked("info", "only the producers that are started on the page Flow are checked");
    } else {
      lost = Optional.of(0L);
      finish(
          Outcome.RECOVERED,
          "ok",
          "The demo's producers lost no acknowledged record. Only the producers that the"
              + " dashboard runs are checked.");
    }
  }

  private void finishUnchecked(String level, String why) {
    finish(Outcome.UNCHECKED, level, "It is not known whether records were lost: " + why + ".");
  }

  private void finish(Outcome found, String level, String text) {
    outcome = dataLost && found != Outcome.BROKEN ? Outcome.LOST : found;
    state = State.OVER;
    timeline.addLast(latest.atMs(), level, text);
  }

  private void add(long atMs, String level, String text) {
    timeline.add(atMs, level, text);
  }

  // ---- The page and the command line show this.

  public StoryReport report() {
    return new StoryReport(
        title,
        beginMs,
        state.name().toLowerCase(Locale.ROOT),
        isOver() ? outcome.name().toLowerCase(Locale.ROOT) : "",
        said(),
        rest(),
        timeline.report(isOver() ? Long.MAX_VALUE : latest.atMs()),
        Optional.of(figures()),
        faults.values().stream().map(this::span).toList(),
        Optional.of(curve.report(beginMs)));
  }

  private StoryReport.Recovery figures() {
    return new StoryReport.Recovery(
        rounded(p99),
        rounded(p99Before),
        timeline.noticedMs(),
        timeline.leadersMs(firstVictims),
        wholeTold ? timeline.inSyncMs() : Optional.empty(),
        lost);
  }

  private static double rounded(double ms) {
    return Math.round(ms * 10) / 10.0;
  }

  private List<Long> span(Fault fault) {
    long fromMs = fault.beginMs - beginMs;
    return fault.endMs.isEmpty()
        ? List.of(fromMs)
        : List.of(fromMs, fault.endMs.getAsLong() - beginMs);
  }

  private String said() {
    String whole = recovered();
    return switch (state) {
      case BROKEN ->
          faults.values().stream()
                  .filter(fault -> fault.endMs.isEmpty())
                  .map(Fault::text)
                  .reduce((first, second) -> second)
                  .orElse("Something is about to be broken")
              + ", on purpose.";
      case RECOVERING ->
          concernsOnlyConsumers() ? whole + "." : "The fault is over; the cluster is recovering.";
      case CHECKING -> whole + ".";
      case OVER ->
          switch (outcome) {
            case RECOVERED -> whole + ". No checked record was lost.";
            case LOST -> whole + ", but " + loss() + ".";
            case UNCHECKED -> whole + ".";
            case BROKEN -> "The cluster has not recovered.";
          };
    };
  }

  private String recovered() {
    if (concernsOnlyConsumers()) {
      return "The fault is over";
    }
    if (!latest.silentNodes().isEmpty()) {
      return "All replicas are in sync, with no answer from " + silentNodes();
    }
    return displaced().all() > 0
        ? "All replicas are in sync, without the preferred leaders"
        : "The cluster recovered";
  }

  private String silentNodes() {
    List<String> names = latest.silentNodes();
    return names.size() > 2 ? counted(names.size(), "node") : String.join(" and ", names);
  }

  private String loss() {
    long records = lost.orElse(0L);
    return records == 0
        ? "a broker has lost data"
        : counted(records, "record") + (records == 1 ? " is lost" : " are lost");
  }

  private String rest() {
    if (state == State.RECOVERING && repairs.arePending(latest)) {
      return "The damaged batch has yet to be repaired.";
    }
    if (concernsOnlyConsumers() && outcome != Outcome.UNCHECKED) {
      return "No node was broken.";
    }
    return switch (state) {
      case BROKEN -> "The timeline shows how the cluster reacts.";
      case RECOVERING -> awaited();
      case CHECKING -> "The acknowledged records are being read back.";
      case OVER ->
          outcome == Outcome.UNCHECKED
              ? "It is not known whether records were lost."
              : timeline
                  .leadersMs(firstVictims)
                  .map(ms -> "New leaders were elected after " + seconds(ms) + ".")
                  .orElse("No leader moved.");
    };
  }

  private String awaited() {
    if (wholeSinceMs.isEmpty()) {
      return "Replicas catch up with what they have missed.";
    }
    if (!latest.silentNodes().isEmpty()) {
      return "All replicas are in sync; there is no answer from " + silentNodes() + " yet.";
    }
    return displaced().all() > 0
        ? "All replicas are in sync; the preferred leaders have yet to return."
        : "All replicas are in sync.";
  }

  private static String seconds(long ms) {
    return String.format(Locale.ROOT, "%.1f s", ms / 1_000.0);
  }

  private static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  private static String counted(long number, String what) {
    return count(number) + " " + what + (number == 1 ? "" : "s");
  }
}
