package io.gofka.chaos.story;

import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.metadata.image.PartitionCount;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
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
 * RECOVERING → CHECKING     all replicas have been in sync for a second, and the leaders are back
 *                           or have had a minute
 * CHECKING   → OVER         it is known whether records were lost, or nobody can know
 * any        → BROKEN       another fault begins
 * RECOVERING → OVER         the cluster has not recovered in ten minutes
 * </pre>
 *
 * <p>Only when the checker has looked for every record that was acknowledged before the recovery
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

  /** Leaders may stay away: by the controller's settings, or because their broker flaps. */
  static final long LEADERS_MS = 60_000;

  static final int MAX_LINES = 100;
  private static final int NOT_TOLD = -1;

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

  /**
   * @param growsUntilMs until when its event may take in more partitions
   */
  private record Line(long atMs, String level, String text, long growsUntilMs) {}

  private record Fault(String text, long beginMs, OptionalLong endMs) {}

  private final String id;
  private final String title;
  private final long beginMs;
  private final List<Line> lines = new ArrayList<>();
  private final Map<Long, Integer> lineOfEvent = new HashMap<>();
  private final Map<String, Fault> faults = new TreeMap<>();
  private final Set<String> checkers = new HashSet<>();
  private final Curve curve = new Curve();
  private final Figures figures;
  private final AwaitedRepairs repairs = new AwaitedRepairs();
  private final Moment before;
  private final Optional<Moment.Check> checkBefore;
  private State state = State.BROKEN;
  private Outcome outcome = Outcome.BROKEN;
  private Moment latest;
  private long calmSinceMs;
  private long checkingSinceMs;
  private Optional<Long> lost = Optional.empty();
  private long leadersAwayMs;
  private long waitingSinceMs;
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
    this.calmSinceMs = beginMs;
    this.figures = new Figures(beginMs, quiet);
    this.latest = quiet.get(quiet.size() - 1);
    this.before = latest;
    this.checkBefore = latest.check();
    checkBefore.ifPresent(check -> checkers.addAll(check.checkers()));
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
    return state != State.BROKEN
        && figures.fullMs().isPresent()
        && nowMs - calmSinceMs >= STEADY_MS;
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
    broker.ifPresent(figures::addVictim);
    PartitionCount led =
        broker.isPresent() ? latest.partitions().ledBy(broker.getAsInt()) : PartitionCount.NONE;
    faults.put(faultId, new Fault(text, atMs, OptionalLong.empty()));
    state = State.BROKEN;
    outageTold = false;
    String origin = by.equals(Arguments.UNNAMED_CALLER) ? " from the dashboard" : ", by " + by;
    add(atMs, "fault", text + origin + "." + (led.all() == 0 ? "" : " It led " + led.text() + "."));
  }

  /** Whether only consumers were broken, and no replica or leader was affected meanwhile. */
  private boolean concernsOnlyConsumers() {
    return !faults.isEmpty() && !nodeBroken && !figures.isNoticed();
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
      calmSinceMs = atMs;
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
    String text = event.text().endsWith(".") ? event.text() : event.text() + ".";
    boolean grows = event.about().containsKey("partitions");
    Line line =
        new Line(
            event.atMs(),
            event.level().name().toLowerCase(Locale.ROOT),
            text,
            grows ? Math.max(event.atMs(), latest.atMs()) + ClusterEvent.GROWS_MS : 0);
    Integer index = lineOfEvent.get(event.number());
    if (index == null) {
      figures.onEvent(event);
      dataLost |= event.type() == ClusterEvent.Type.DATA_LOST;
      lineOfEvent.put(event.number(), add(line) ? lines.size() - 1 : NOT_TOLD);
    } else if (index != NOT_TOLD && !lines.get(index).text.equals(text)) {
      lines.set(index, line);
    }
  }

  /** How the cluster is now; called several times a second. */
  public void onMoment(Moment now) {
    if (isOver()) {
      return;
    }
    latest = now;
    curve.add(now.atMs(), now.records());
    figures.onMoment(now, isBroken() || repairs.arePending(now));
    now.check().ifPresent(check -> checkers.addAll(check.checkers()));
    now.check().ifPresent(check -> watchClients(check, now.atMs()));
    if (figures.fullMs().isEmpty()) {
      calmSinceMs = now.atMs();
    }
    if (state == State.CHECKING && figures.fullMs().isEmpty()) {
      state = State.RECOVERING;
    }
    if (state == State.RECOVERING) {
      boolean awaitsLeaders = displaced().all() > 0 && now.atMs() - calmSinceMs < LEADERS_MS;
      leadersAwayMs = awaitsLeaders ? now.atMs() : leadersAwayMs;
      if (isCalm(now.atMs()) && !moreToCome && !awaitsLeaders) {
        state = State.CHECKING;
        checkingSinceMs = now.atMs();
        tellMissingRepairs(now.atMs());
        if (!concernsOnlyConsumers()) {
          add(now.atMs(), "ok", "Every partition has a leader and all its replicas in sync.");
        }
        tellLeadersThatStayAway(now.atMs());
      } else if (!(awaitsLeaders && isCalm(now.atMs())) && now.atMs() - lastEndMs() > PATIENCE_MS) {
        finish(Outcome.BROKEN, "bad", "The cluster has not recovered in 10 minutes.");
      }
    }
    if (state == State.CHECKING) {
      check(now);
    }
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

  private void watchClients(Moment.Check check, long atMs) {
    double limitMs = Math.max(WAITING_MS, UNUSUAL * figures.p99Before());
    if (!outageTold && waitingSinceMs == 0 && check.pendingMs() >= limitMs) {
      waitingSinceMs = atMs - check.pendingMs();
      add(atMs, "warn", "Producers get no answer for some records and try again.");
    } else if (waitingSinceMs > 0 && check.pendingMs() < limitMs) {
      add(
          atMs,
          "ok",
          "All producers get answers again, after " + seconds(atMs - waitingSinceMs) + ".");
      waitingSinceMs = 0;
      outageTold = true; // One for each fault; what follows are the aftermaths.
    }
    if (check.stuck() > 0 && stuck == 0) {
      add(atMs, "warn", counted(check.stuck(), "consumer group") + " can't read everything.");
    } else if (check.stuck() == 0 && stuck > 0) {
      add(atMs, "ok", "All consumer groups read again.");
    }
    stuck = check.stuck();
  }

  /** Every record that was acknowledged before the cluster was calm must have been looked for. */
  private void check(Moment now) {
    long acked =
        now.check().map(Moment.Check::acked).orElse(0L)
            - checkBefore.map(Moment.Check::acked).orElse(0L);
    if (now.check().isEmpty() || acked <= 0) {
      finish(Outcome.UNCHECKED, "info", whyUnchecked(now));
    } else if (now.check().get().sureUntilMs() > Math.max(calmSinceMs, leadersAwayMs)) {
      long missing = now.check().get().lost() - checkBefore.map(Moment.Check::lost).orElse(0L);
      boolean isIncomplete = missing <= 0 && lacksAChecker(now);
      lost = missing < 0 || isIncomplete ? Optional.empty() : Optional.of(missing);
      if (isIncomplete) {
        finish(Outcome.UNCHECKED, "info", whyUnchecked(now));
      } else if (missing < 0) {
        finish(
            Outcome.UNCHECKED,
            "info",
            "Records that were lost earlier have come back; others may be lost in their place.");
      } else if (missing == 0) {
        finish(
            Outcome.RECOVERED,
            "ok",
            "The demo's producers lost no acknowledged record. Only the producers that the page"
                + " Flow controls are checked.");
      } else {
        finish(
            Outcome.LOST,
            "bad",
            counted(missing, "record")
                + " of "
                + count(acked)
                + " acknowledged ones "
                + (missing == 1 ? "is" : "are")
                + " lost.");
      }
    } else if (now.atMs() - checkingSinceMs > CHECK_MS) {
      finish(
          Outcome.UNCHECKED,
          "warn",
          "It is not known whether records were lost: the checker could not read them in a"
              + " minute.");
    }
  }

  /** Nobody looks for the records of a checker that has ended, or has started again. */
  private boolean lacksAChecker(Moment now) {
    return !now.check().map(Moment.Check::checkers).orElse(Set.of()).containsAll(checkers);
  }

  private String whyUnchecked(Moment now) {
    if (lacksAChecker(now)) {
      return "Lost records were not counted: the checker was stopped meanwhile.";
    }
    return (now.records() > before.records()
            ? "Records arrived, but lost ones were not counted"
            : "Lost records were not counted")
        + ": the checker follows only the producers that are started on the page Flow.";
  }

  private void finish(Outcome found, String level, String text) {
    outcome = dataLost && found != Outcome.BROKEN ? Outcome.LOST : found;
    state = State.OVER;
    add(latest.atMs(), level, text);
  }

  private void add(long atMs, String level, String text) {
    add(new Line(atMs, level, text, 0));
  }

  private boolean add(Line line) {
    boolean repeats = !lines.isEmpty() && lines.get(lines.size() - 1).text.equals(line.text);
    return !repeats && (lines.size() < MAX_LINES || state == State.OVER) && lines.add(line);
  }

  // ---- The page and the command line show this.

  public StoryReport report() {
    Map<Integer, StoryReport.Line> told = new TreeMap<>();
    for (Line line : lines.stream().sorted(Comparator.comparingLong(Line::atMs)).toList()) {
      long afterMs = Math.max(0, line.atMs - beginMs);
      Optional<Boolean> growing =
          !isOver() && latest.atMs() < line.growsUntilMs ? Optional.of(true) : Optional.empty();
      told.put(told.size() + 1, new StoryReport.Line(afterMs, line.level, line.text, growing));
    }
    return new StoryReport(
        title,
        beginMs,
        state.name().toLowerCase(Locale.ROOT),
        isOver() ? outcome.name().toLowerCase(Locale.ROOT) : "",
        said(),
        rest(),
        told,
        Optional.of(
            concernsOnlyConsumers() ? figures.reportWithoutTimes(lost) : figures.report(lost)),
        faults.values().stream().map(this::span).toList(),
        Optional.of(curve.report(beginMs)));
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
          concernsOnlyConsumers() ? whole + "." : "The fault is over; the cluster recovers.";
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
    return displaced().all() > 0
        ? "All replicas are in sync, without the preferred leaders"
        : "The cluster recovered";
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
      case BROKEN -> "The cluster writes down how it copes.";
      case RECOVERING ->
          figures.fullMs().isPresent() && displaced().all() > 0
              ? "All replicas are in sync; the leaders have yet to return."
              : "Replicas catch up with what they have missed.";
      case CHECKING -> "Each acknowledged record is looked for.";
      case OVER ->
          outcome == Outcome.UNCHECKED
              ? "Lost records were not counted."
              : figures.leadersMs().isPresent()
                  ? "New leaders were there after " + seconds(figures.leadersMs().get()) + "."
                  : "No leader moved.";
    };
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
