package io.gofka.tools.lag;

import io.gofka.client.admin.HoldingTransaction;
import io.gofka.common.Counts;
import io.gofka.common.TopicPartition;
import io.gofka.tools.lag.LagCause.Kind;
import io.gofka.tools.lag.LagCause.Position;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides why a watched group lags, and says it. The first cause that applies is the answer. */
final class LagRule {
  private static final int MAX_POSITIONS = 5;

  /** A hot partition gets so many times the mean of its topic's other partitions. */
  private static final int HOT_FACTOR = 3;

  private static final double MIN_HOT_PER_SECOND = 1;

  /** The default of {@code max.poll.interval.ms}: a batch may take so long. */
  private static final long MAX_BATCH_MS = 300_000;

  private static final long RARE_COMMIT_MS = 10_000;

  /** Rates that differ by less count as equal. */
  private static final double CATCH_UP_FACTOR = 1.1;

  private static final String FAILING_RECORD =
      "Consumers commit in batches, so a later record may be the cause: look for its offset in the consumer's log.";

  private static final BinaryOperator<PartitionProgress> FURTHER =
      BinaryOperator.maxBy(Comparator.comparingLong(PartitionProgress::overtakesBeforeMs));

  private final LagWatch watch;
  private final Map<TopicPartition, NextRecord> next;
  private final Map<String, DoubleSummaryStatistics> arrivalsByTopic;
  private final boolean knowsOwners;

  /** The partition in which the group has read the newest records. */
  private final Optional<PartitionProgress> furthest;

  /** Partitions whose commit is overdue, whatever their logs have next. */
  private final List<PartitionProgress> standing;

  /** The standing partitions in which a record waits for a member. */
  private final List<PartitionProgress> waiting;

  /** Partitions whose commits are in time, but don't reach the end. */
  private final List<PartitionProgress> behind;

  /** The members that are working off a backlog. Their other partitions may wait their turn. */
  private final Set<String> busyOwners;

  LagRule(LagWatch watch, Map<TopicPartition, NextRecord> next) {
    this.watch = watch;
    this.next = next;
    Collection<PartitionProgress> all = watch.partitions();
    arrivalsByTopic =
        all.stream()
            .collect(
                Collectors.groupingBy(
                    it -> it.partition().topic(),
                    Collectors.summarizingDouble(PartitionProgress::arrivalsPerSecond)));
    knowsOwners = all.stream().anyMatch(it -> !it.owner().isEmpty());
    furthest = all.stream().reduce(FURTHER);
    standing = watch.standing();
    waiting = only(standing, it -> isOwned(it) && hasRecord(it));
    Set<PartitionProgress> overdue = Set.copyOf(standing);
    behind = only(all, it -> isOwned(it) && it.isBehind() && !overdue.contains(it));
    busyOwners = owners(only(behind, PartitionProgress::hasMoved));
  }

  LagCause cause() {
    if (!watch.latest().hasMembers()) {
      return noMembers();
    }
    if (watch.watchedMs() < LagWatch.MIN_WATCH_MS) {
      return unknown("Its offsets are being watched to find out why.");
    }
    return stuck()
        .or(this::openTransaction)
        .or(this::noCommits)
        .or(this::unmeasured)
        .or(this::hot)
        .or(this::slow)
        .or(this::unowned)
        .or(this::aborted)
        .or(this::uncommitted)
        .orElseGet(this::keepingUp);
  }

  private LagCause noMembers() {
    List<PartitionProgress> held = heldBack();
    String behindTransactions =
        held.isEmpty()
            ? ""
            : " Records of %s are held back by %s.".formatted(names(held), holders(held));
    return waiting.isEmpty()
        ? new LagCause(
            Kind.NO_MEMBERS,
            "has no members.",
            (watch.latest().unmeasured() == 0
                    ? "No committed record waits at its offsets."
                    : withoutLeader())
                + behindTransactions,
            "",
            List.of())
        : atRecords(
            Kind.NO_MEMBERS,
            "has no members.",
            "Records wait in " + names(waiting) + "." + behindTransactions,
            "Start a consumer, unless the consumers assign partitions themselves, as Flink does. If a consumer fails at a record, stop it and skip that record. ",
            waiting);
  }

  private Optional<LagCause> stuck() {
    Map<String, PartitionProgress> furthestByOwner =
        watch.partitions().stream()
            .collect(Collectors.toMap(PartitionProgress::owner, it -> it, FURTHER));
    Predicate<PartitionProgress> byOwner =
        it ->
            knowsOwners && furthestByOwner.get(it.owner()).hasOvertaken(it) && !mayWaitItsTurn(it);
    List<PartitionProgress> stuck =
        only(waiting, byOwner.or(it -> isOvertaken(it) && !mayBeBusy(it)));
    return first(stuck)
        .map(
            it ->
                atRecords(
                    Kind.STUCK_PARTITION,
                    "is stuck " + place(stuck) + ".",
                    "It has not moved there for at least "
                        + time(it.standsMs())
                        + ", while it reads newer records of other partitions.",
                    byOwner.test(it)
                        ? "The consumer fails at a record, or has paused the partition. "
                        : "The consumer fails at a record, or needs that long for one batch. ",
                    stuck));
  }

  private boolean isOvertaken(PartitionProgress partition) {
    return furthest.orElseThrow().hasOvertaken(partition);
  }

  /** A member with a backlog reads its fetches in no fixed order. */
  private boolean mayWaitItsTurn(PartitionProgress partition) {
    return busyOwners.contains(partition.owner()) && partition.standsMs() < MAX_BATCH_MS;
  }

  private boolean mayBeBusy(PartitionProgress partition) {
    return busyOwners.contains(partition.owner())
        || (isHot(partition) && partition.standsMs() < MAX_BATCH_MS);
  }

  private List<PartitionProgress> heldBack() {
    return only(standing, it -> next(it).kind() == NextRecord.Kind.OPEN_TRANSACTION);
  }

  private String holders(List<PartitionProgress> held) {
    return HoldingTransaction.inWords(
        held.stream().flatMap(it -> next(it).transaction().stream()).toList());
  }

  private Optional<LagCause> openTransaction() {
    List<PartitionProgress> held = only(heldBack(), this::isOwned);
    return first(held)
        .map(
            it ->
                new LagCause(
                    Kind.OPEN_TRANSACTION,
                    "waits for " + holders(held) + " " + place(held) + ".",
                    "Consumers with read_committed go on when the transaction ends.",
                    "'gofka transactions' names its producer, and can end it.",
                    List.of()));
  }

  /** If the members without a hot partition lag as well, the whole group is too slow. */
  private Optional<LagCause> hot() {
    List<PartitionProgress> hot =
        only(behind, it -> it.hasMoved() && isHot(it) && !catchesUp(List.of(it)));
    if (!owners(hot).containsAll(owners(lagging()))) {
      return Optional.empty();
    }
    return first(hot)
        .map(
            it ->
                new LagCause(
                    Kind.HOT_PARTITION,
                    "lags in a hot partition: " + names(hot) + endOfSummary(),
                    "%s grows by %s offsets a second, the topic's other partitions by %s on average. The group advances there by %s."
                        .formatted(
                            it.partition(),
                            rate(it.arrivalsPerSecond()),
                            rate(meanOfOthers(it)),
                            rate(it.readsPerSecond())),
                    "Only one member can read a partition. Spread the keys more evenly over several members, or make the consumer faster."
                        + standstill(),
                    positions(waiting)));
  }

  private boolean isHot(PartitionProgress partition) {
    return arrivalsByTopic.get(partition.partition().topic()).getCount() > 1
        && partition.arrivalsPerSecond()
            >= Math.max(MIN_HOT_PER_SECOND, HOT_FACTOR * meanOfOthers(partition));
  }

  private double meanOfOthers(PartitionProgress partition) {
    DoubleSummaryStatistics topic = arrivalsByTopic.get(partition.partition().topic());
    return Math.max(0, topic.getSum() - partition.arrivalsPerSecond()) / (topic.getCount() - 1);
  }

  private Optional<LagCause> noCommits() {
    List<PartitionProgress> silent = only(waiting, it -> !mayWaitItsTurn(it));
    return first(silent)
        .map(
            it ->
                atRecords(
                    Kind.NO_COMMITS,
                    "stands still " + place(silent) + ".",
                    "It has not moved there for at least "
                        + time(it.standsMs())
                        + (busyOwners.contains(it.owner())
                            ? ": its consumer is stuck there, or busy with other partitions."
                            : ": its consumer is stuck, or commits less often than that."),
                    isHot(it)
                        ? "The partition gets far more records than the others, so a batch may take long. "
                        : "",
                    silent));
  }

  private Optional<LagCause> slow() {
    List<PartitionProgress> lagging = lagging();
    if (lagging.isEmpty()) {
      return Optional.empty();
    }
    if (busyOwners.isEmpty()) {
      return Optional.of(unknown("Its next commit in " + names(lagging) + " is not overdue yet."));
    }
    Set<String> slowOwners = owners(lagging);
    List<PartitionProgress> theirs =
        only(watch.partitions(), it -> slowOwners.contains(it.owner()));
    String rates =
        "advances by %s offsets a second, and %s arrive."
            .formatted(rate(reads(theirs)), rate(arrivals(theirs)));
    int members = owners(only(watch.partitions(), this::isOwned)).size();
    String evidence =
        (slowOwners.size() == members ? "It " : "In " + names(theirs) + ", it ") + rates;
    if (catchesUp(theirs)) {
      return Optional.of(
          new LagCause(
              Kind.CATCHING_UP,
              "is catching up" + endOfSummary(),
              evidence,
              standstill().strip(),
              positions(waiting)));
    }
    if (slowOwners.size() == 1 && members > 1) {
      return Optional.of(
          new LagCause(
              Kind.SLOW_MEMBER,
              "has a slow member: " + lagging.get(0).owner() + endOfSummary(),
              evidence,
              "The other members keep up. Look at this member's log and machine." + standstill(),
              positions(waiting)));
    }
    String advice =
        theirs.size() > slowOwners.size()
            ? "Make the consumers faster, or add members, up to one for each partition."
            : "Make the consumers faster. More members need more partitions.";
    return Optional.of(
        new LagCause(
            Kind.SLOW_GROUP,
            "reads too slowly to catch up" + endOfSummary(),
            evidence,
            advice + standstill(),
            positions(waiting)));
  }

  private String endOfSummary() {
    return waiting.isEmpty() ? "." : ", and stands still " + place(waiting) + ".";
  }

  private String standstill() {
    return first(waiting)
        .map(
            it ->
                " %s has not moved for at least %s: its consumer is busy with other records, or stuck."
                    .formatted(it.partition(), time(it.standsMs())))
        .orElse("");
  }

  private Optional<LagCause> unowned() {
    List<PartitionProgress> unowned = only(standing, it -> !isOwned(it) && hasRecord(it));
    return first(unowned)
        .map(
            it ->
                new LagCause(
                    Kind.UNOWNED_PARTITION,
                    "does not read " + names(unowned) + ".",
                    "It has an offset there, but no member owns the partition.",
                    "If the group no longer needs the topic, delete its offsets there.",
                    List.of()));
  }

  private Optional<LagCause> aborted() {
    List<PartitionProgress> aborted = only(standing, it -> next(it).abortedOffset().isPresent());
    return first(aborted)
        .map(
            it ->
                new LagCause(
                    Kind.ABORTED_RECORDS,
                    "has only aborted records left in " + names(aborted) + ".",
                    "Consumers with read_committed have read everything.",
                    abortedRecord(it).strip(),
                    List.of()));
  }

  private String abortedRecord(PartitionProgress partition) {
    OptionalLong offset = next(partition).abortedOffset();
    return offset.isEmpty()
        ? ""
        : " A consumer with read_uncommitted first gets the aborted record at offset %s of %s."
            .formatted(offset.getAsLong(), partition.partition());
  }

  private Optional<LagCause> unmeasured() {
    return watch.latest().unmeasured() > 0
        ? Optional.of(unknown(withoutLeader()))
        : Optional.empty();
  }

  private Optional<LagCause> uncommitted() {
    if (watch.partitions().isEmpty()) {
      return Optional.of(unknown("It has no committed offsets."));
    }
    List<PartitionProgress> uncommitted =
        only(watch.partitions(), PartitionProgress::hasUnknownLag);
    return first(uncommitted)
        .map(
            it ->
                new LagCause(
                    Kind.NEVER_COMMITTED,
                    "has never committed in " + names(uncommitted) + ".",
                    "Its consumer is stuck in its first batch, or began after the records there.",
                    FAILING_RECORD,
                    positions(uncommitted)));
  }

  private String withoutLeader() {
    return "No leader answers for " + watch.latest().unmeasured() + " of its partitions.";
  }

  private LagCause keepingUp() {
    long intervalMs = watch.commitIntervalMs();
    return intervalMs >= RARE_COMMIT_MS
        ? new LagCause(
            Kind.RARE_COMMITS,
            "keeps up, but commits rarely.",
            "Its last commit came after at least "
                + time(intervalMs)
                + ", and reached the newest records.",
            "",
            List.of())
        : new LagCause(
            Kind.KEEPING_UP, "keeps up.", "Its commits reach the newest records.", "", List.of());
  }

  private static LagCause unknown(String evidence) {
    return new LagCause(Kind.UNKNOWN, "shows no cause of lag so far.", evidence, "", List.of());
  }

  private LagCause atRecords(
      Kind kind,
      String summary,
      String evidence,
      String advice,
      List<PartitionProgress> partitions) {
    PartitionProgress first = partitions.get(0);
    String caveat =
        next(first).kind() == NextRecord.Kind.UNREADABLE
            ? " The record could not be read: you lack the permission, or the broker fails at it."
            : abortedRecord(first);
    return new LagCause(
        kind, summary, evidence, advice + FAILING_RECORD + caveat, positions(partitions));
  }

  private List<Position> positions(List<PartitionProgress> partitions) {
    return partitions.stream()
        .limit(MAX_POSITIONS)
        .map(it -> new Position(it.partition(), next(it).offset(), it.owner()))
        .toList();
  }

  private List<PartitionProgress> lagging() {
    return Stream.concat(behind.stream(), waiting.stream()).toList();
  }

  private NextRecord next(PartitionProgress partition) {
    return next.getOrDefault(
        partition.partition(), new NextRecord(NextRecord.Kind.UNREADABLE, partition.nextOffset()));
  }

  private boolean hasRecord(PartitionProgress partition) {
    NextRecord.Kind kind = next(partition).kind();
    return kind == NextRecord.Kind.RECORD || kind == NextRecord.Kind.UNREADABLE;
  }

  private boolean isOwned(PartitionProgress partition) {
    return !knowsOwners || !partition.owner().isEmpty();
  }

  private static boolean catchesUp(List<PartitionProgress> partitions) {
    return reads(partitions) > CATCH_UP_FACTOR * arrivals(partitions);
  }

  private static double reads(List<PartitionProgress> partitions) {
    return partitions.stream().mapToDouble(PartitionProgress::readsPerSecond).sum();
  }

  private static double arrivals(List<PartitionProgress> partitions) {
    return partitions.stream().mapToDouble(PartitionProgress::arrivalsPerSecond).sum();
  }

  private static Set<String> owners(List<PartitionProgress> partitions) {
    return partitions.stream().map(PartitionProgress::owner).collect(Collectors.toSet());
  }

  private static List<PartitionProgress> only(
      Collection<PartitionProgress> partitions, Predicate<PartitionProgress> wanted) {
    return partitions.stream().filter(wanted).toList();
  }

  private static Optional<PartitionProgress> first(List<PartitionProgress> partitions) {
    return partitions.stream().findFirst();
  }

  private String place(List<PartitionProgress> partitions) {
    PartitionProgress first = partitions.get(0);
    return (first.hasOffset()
            ? "at offset " + next(first).offset() + " of "
            : "before its first commit in ")
        + first.partition()
        + more(", and in ", partitions);
  }

  private static String names(List<PartitionProgress> partitions) {
    return partitions.get(0).partition() + more(" and ", partitions);
  }

  private static String more(String joint, List<PartitionProgress> partitions) {
    return partitions.size() == 1 ? "" : joint + Counts.of(partitions.size() - 1, "more partition");
  }

  private static String rate(double perSecond) {
    return perSecond > 0 && perSecond < 10
        ? String.format(Locale.ROOT, "%.1f", perSecond)
        : Counts.text(Math.round(perSecond));
  }

  private static String time(long ms) {
    Duration time = Duration.ofMillis(ms);
    return time.toMinutes() < 2 ? time.toSeconds() + " s" : time.toMinutes() + " min";
  }
}
