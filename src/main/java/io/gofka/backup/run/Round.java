package io.gofka.backup.run;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.Progress;
import io.gofka.backup.format.Guarantee;
import io.gofka.backup.format.LeftOut;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.store.ArchivedPacks;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.ChainReader;
import io.gofka.backup.store.Cleanup;
import io.gofka.common.Words;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.mirror.plan.MirrorSelection;
import io.gofka.platform.config.NamePattern;
import io.gofka.tools.admin.TopicListing;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * One round of a backup, which continues the newest point. It runs on the command's thread.
 *
 * <p>It copies the bulk in passes, until the rest is small. Then a {@link Cut} fixes all ends, and
 * the round copies the rest up to exactly these ends. If something disturbs that, it tries again.
 */
public final class Round {
  /** A longer round writes incomplete points, from which it continues after a kill. */
  private static final long SAVE_EVERY_MS = 120_000;

  /** After a pass of this duration, the rest is small. */
  private static final long SHORT_PASS_MS = 1_000;

  private static final int MAX_CUTS = 5;
  private static final long FIRST_CUT_PAUSE_MS = 100;
  private static final long MAX_CLOCK_STEP_BACK_MS = 60_000;
  private static final int MAX_WARNINGS = 100;
  private static final long DEFAULT_KEEP_MS = 7 * 86_400_000L;

  /** The first round in each such period lists the packs: one request or more for each topic. */
  private static final long CHECK_PACKS_EVERY_MS = 3_600_000;

  /**
   * @param selection the patterns, the throttle and the cluster's id, as a mirror has them
   * @param keepMs for how long points are kept; empty for the newest point's time. A compacted
   *     topic is copied again after this time, so that its old values expire.
   * @param isFull whether all records are copied again
   * @param holdsCommits whether the commits of transactions may wait for the cut
   * @param positionTopics a pattern for further topics that hold positions; empty for none
   */
  public record Options(
      MirrorImage selection,
      OptionalLong keepMs,
      boolean isFull,
      boolean holdsCommits,
      String positionTopics) {}

  /**
   * @param copiedBytes of the batches that this round has copied
   */
  public record Result(PointName name, Point point, long copiedBytes) {}

  private final Backup backup;
  private final BackupSource source;
  private final Options options;
  private final RandomGenerator random;
  private final Progress progress;
  private final long beganMs;
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Passes copying = new Passes();
  private TopicCopies topics;
  private Copier copier;
  private GroupOffsets groups;
  private String clusterFile;
  private long keepMs;
  private boolean checksPacks;

  /** The newest point that the round has read or written. */
  private Optional<Result> previous = Optional.empty();

  /** Wall clock: when the point that the round continues was known to be the newest. */
  private long continuedAtMs;

  private long continuedAtMonotonicMs;

  /**
   * @param backup opened just now
   */
  public Round(
      Backup backup,
      BackupSource source,
      Options options,
      RandomGenerator random,
      Progress progress) {
    this.backup = backup;
    this.source = source;
    this.options = options;
    this.random = random;
    this.progress = progress;
    this.beganMs = source.timestampMs();
    this.continuedAtMs = beganMs;
    this.continuedAtMonotonicMs = source.nowMs();
    this.keepMs = options.keepMs().orElse(DEFAULT_KEEP_MS);
  }

  /**
   * @throws BackupException if no final point could be written
   */
  public Result run() {
    readCluster(earlierTopics());
    copier =
        source.await(
            () ->
                Future.succeededFuture(
                    new Copier(source, backup.storage(), options.selection(), random)));
    try {
      return save(copyOneMoment());
    } finally {
      var _ = source.await(() -> copier.close().otherwiseEmpty());
    }
  }

  private Map<String, SavedTopic> earlierTopics() {
    for (PointName name : backup.names().descendingSet()) {
      try {
        Point newest = backup.read(name);
        requireCluster(newest.clusterId());
        previous = Optional.of(new Result(name, newest, 0));
        keepMs = options.keepMs().orElse(newest.keepMs());
        checksPacks =
            newest.beganMs() / CHECK_PACKS_EVERY_MS != beganMs / CHECK_PACKS_EVERY_MS
                || ArchivedPacks.areNamedIn(newest.warnings());
        if (name.isInTheFutureAt(beganMs)) {
          warn(
              "The point "
                  + name
                  + " is dated in the future. This machine's clock is wrong, or that point's clock was wrong.");
        }
        return options.isFull()
            ? Map.of()
            : newest.topics().stream().collect(Collectors.toMap(SavedTopic::name, topic -> topic));
      } catch (BackupException unusable) {
        if (unusable.kind() != Kind.BACKUP_DAMAGED) {
          throw unusable;
        }
        if (!options.isFull()) {
          throw new BackupException(
              unusable.kind(), unusable.getMessage() + " Run a round with --full.");
        }
      }
    }
    return Map.of();
  }

  private void requireCluster(String id) {
    String own = options.selection().sourceClusterId();
    if (!id.equals(own)) {
      throw new BackupException(
          Kind.BACKUP_FOREIGN,
          "This is a backup of cluster %s, and the address leads to cluster %s. Give each cluster its own folder."
              .formatted(id, own));
    }
  }

  /** The offsets from before the bulk are for the points that a long round writes meanwhile. */
  private void readCluster(Map<String, SavedTopic> earlierTopics) {
    Set<String> recognised =
        options.isFull() || previous.isEmpty() ? Set.of() : previous.get().point.positionTopics();
    var named = new NamePattern(options.positionTopics(), "topics with positions");
    var earlier =
        new TopicCopies.Earlier(
            earlierTopics,
            topic -> recognised.contains(topic) || named.matches(topic),
            keepMs,
            topic -> !checksPacks || hasItsPacks(topic));
    topics = new TopicCopies(source, options.selection(), earlier, random, this::warn);
    TopicListing listed = source.topics();
    var sharing = source.shareGroups();
    groups =
        new GroupOffsets(topics.read(listed), sharing, GroupOffsets.topicIdsIn(List.of(listed)));
    SavedAccess access = source.clusterFile();
    clusterFile = access.clusterFile();
    access.warnings().forEach(this::warn);
  }

  /** Otherwise every later point would pass for complete, and none could be restored. */
  private boolean hasItsPacks(SavedTopic topic) {
    try {
      var packs = new ChainReader(backup.storage(), Runnable::run).find(topic);
      if (!ArchivedPacks.areNamedIn(List.copyOf(warnings))) {
        ArchivedPacks.warning(backup.storage(), topic, packs).ifPresent(this::warn);
      }
      return true;
    } catch (BackupException failure) {
      if (failure.kind() != Kind.BACKUP_DAMAGED) {
        throw failure;
      }
      warn(failure.getMessage() + " It was copied again.");
      return false;
    }
  }

  private Guarantee copyOneMoment() {
    var holds = new Holds(source, random, options.holdsCommits());
    for (int cuts = 0; ; ) {
      copyBulk();
      var cut = new Cut(source, topics, copying, this::warn);
      if (cut.take(holds)) {
        groups = cut.groups().orElse(groups);
        boolean isLast = ++cuts == MAX_CUTS || cut.hasWaitedInVain();
        if (isLast || cut.obstacle().isEmpty()) {
          copyRest();
        }
        String obstacle = cut.obstacle();
        if (isLast || (obstacle.isEmpty() && groups.failure().isEmpty())) {
          return obstacle.isEmpty() ? holds.guarantee() : Guarantee.none(obstacle);
        }
      }
      long pauseMs = Math.max(FIRST_CUT_PAUSE_MS << cuts, holds.nextTryMs() - source.nowMs());
      var _ = source.await(() -> source.pause(pauseMs));
      topics.partitions().forEach(PartitionCopy::unfix);
    }
  }

  /** Ends also if passes don't get shorter, as when the cluster writes as fast as the copy. */
  private void copyBulk() {
    long lastMs = Long.MAX_VALUE;
    while (true) {
      long startMs = source.nowMs();
      topics.update();
      copying.pass(topics.working());
      long tookMs = source.nowMs() - startMs;
      if (tookMs <= SHORT_PASS_MS || tookMs > lastMs / 2) {
        return;
      }
      lastMs = tookMs;
    }
  }

  /** Also copies the topics that are new, and drops the topics that were deleted meanwhile. */
  private void copyRest() {
    topics.update();
    List<TopicCopy> working = topics.working();
    copying.copy(working);
    if (working.stream().anyMatch(TopicCopy::hasFailed)) {
      topics.update();
    }
    copying.copy(topics.all());
    copying.pass(topics.working().stream().filter(TopicCopy::hasSchemas).toList());
  }

  private final class Passes implements Cut.Copying {
    /** If the ends can't be read, fetches find the offline partition, and its topic is given up. */
    @Override
    public void pass(List<TopicCopy> some) {
      List<PartitionCopy> all = some.stream().flatMap(it -> it.partitions().stream()).toList();
      if (!all.isEmpty()) {
        source
            .highWatermarks(all.stream().map(PartitionCopy::name).toList())
            .value()
            .ifPresentOrElse(
                ends -> all.forEach(it -> it.catchUpTo(ends.get(it.name()))),
                () -> all.forEach(PartitionCopy::fetchAgain));
        copy(some);
      }
    }

    @Override
    public void copyFor(List<TopicCopy> some, long limitMs) {
      var _ = source.await(() -> copier.copyBriefly(some, source.nowMs() + limitMs));
    }

    void copy(List<TopicCopy> some) {
      while (!some.stream().allMatch(TopicCopy::hasEnded)) {
        long deadlineMs = continuedAtMonotonicMs + SAVE_EVERY_MS;
        var _ = source.await(() -> copier.copy(some, deadlineMs, Round.this::report));
        if (!some.stream().allMatch(TopicCopy::hasEnded)) {
          save(Guarantee.none("The point was written in the middle of a long round."));
        }
      }
    }
  }

  private void report() {
    long copied = sum(PartitionCopy::copiedOffsets);
    progress.onProgress(
        sum(PartitionCopy::copiedBytes), copied, copied + sum(PartitionCopy::missingOffsets));
  }

  private Result save(Guarantee guarantee) {
    var _ = source.await(() -> copier.storeAll(topics.all()));
    var present = new Backup(backup.storage()); // Another run may have written points.
    LeftOut leftOut = leftOut(present);
    long timestampMs = source.timestampMs();
    long nowMs = source.nowMs();
    requireSteadyClock(timestampMs - continuedAtMs, nowMs - continuedAtMonotonicMs);
    List<SavedTopic> saved = topics.saved();
    Set<String> beyond = groups.beyondTheEndsOf(saved);
    if (!beyond.isEmpty() && guarantee.level() != Guarantee.Level.NONE) {
      warn(
          "An offset of %s lies beyond its partition's end. The point has the end instead."
              .formatted(Words.named("group", beyond)));
    }
    var point =
        new Point(
            options.selection().sourceClusterId(),
            beganMs,
            keepMs,
            saved,
            groups.problem(),
            groups.committedIn(saved),
            clusterFile,
            List.copyOf(warnings),
            groups.startOffsetsIn(saved),
            groups.missingGroups(),
            guarantee.except(topics.exceptions()),
            topics.positionTopics(),
            leftOut);
    boolean isComplete = point.problems().isEmpty();
    PointName name =
        present.names().isEmpty()
            ? new PointName(0, timestampMs, random.nextLong(), isComplete)
            : present.names().last().next(timestampMs, random.nextLong(), isComplete);
    present.write(name, point);
    continuedAtMs = timestampMs;
    continuedAtMonotonicMs = nowMs;
    previous = Optional.of(new Result(name, point, sum(PartitionCopy::copiedBytes)));
    return previous.get();
  }

  private LeftOut leftOut(Backup present) {
    if (!present.names().isEmpty()) {
      PointName newest = present.names().last();
      if (!backup.names().contains(newest)
          && previous.stream().noneMatch(it -> it.name.equals(newest))) {
        previous = Optional.of(new Result(newest, present.read(newest), 0));
      }
    }
    var selection = new MirrorSelection(options.selection());
    previous.flatMap(it -> Omissions.warning(it.point, selection)).ifPresent(this::warn);
    return previous
        .map(it -> Omissions.after(it.name, it.point, selection, present.names()))
        .orElse(LeftOut.NOTHING);
  }

  /** Only the wall clock counts the time for which the machine was suspended. */
  private static void requireSteadyClock(long wallClockMs, long monotonicMs) {
    if (wallClockMs > Cleanup.MIN_KEEP_MS / 2) {
      throw new BackupException(
          Kind.UNFINISHED,
          "The clock has jumped, or the round stood still for so long that another run may have deleted its packs. Run it again.");
    }
    if (wallClockMs < monotonicMs - MAX_CLOCK_STEP_BACK_MS) {
      throw new BackupException(
          Kind.UNFINISHED, "The clock was set back during the round. Run it again.");
    }
  }

  private void warn(String sentences) {
    if (warnings.size() <= MAX_WARNINGS) {
      warnings.add(warnings.size() < MAX_WARNINGS ? sentences : "Further warnings are left out.");
    }
  }

  private long sum(ToLongFunction<PartitionCopy> figure) {
    return topics.partitions().mapToLong(figure).sum();
  }
}
