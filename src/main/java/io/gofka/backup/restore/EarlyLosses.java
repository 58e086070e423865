package io.gofka.backup.restore;

import io.gofka.backup.BackupException;
import io.gofka.backup.format.Piece;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.format.SavedPartition;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.ChainReader;
import io.gofka.common.TopicRisks;
import io.gofka.mirror.plan.TopicRoles;
import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Finds the points that still have records which the chosen point lacks, although retention would
 * have kept them. It goes back from deletion to deletion, and judges each by the timestamps of the
 * deleted batches. Once retention explains a deletion in a partition, the partition's earlier
 * records have expired too.
 */
final class EarlyLosses {
  /** The topics share these deletions to look at; each topic gets at least its last. */
  private static final int MAX_DELETIONS = 128;

  private static final int MAX_PACKS_PER_DELETION = 24;
  private static final int MAX_CACHED_POINTS = 8;
  private static final int MAX_NOTES = 6;

  private final Backup backup;
  private final ChainReader chains;
  private final long chosenAtMs;

  /** The points before the chosen point, newest first. */
  private final List<PointName> names;

  private final Map<Integer, Optional<Point>> cache = new LinkedHashMap<>(16, 1, true);

  EarlyLosses(Backup backup, ChainReader chains, PointName chosen) {
    this.backup = backup;
    this.chains = chains;
    this.chosenAtMs = chosen.timestampMs();
    this.names = List.copyOf(backup.names().headSet(chosen, false).descendingSet());
  }

  /**
   * @param topics as the chosen point has them
   */
  List<String> notes(List<SavedTopic> topics) {
    List<String> notes = new ArrayList<>();
    for (SavedTopic topic : topics) {
      if (notes.size() < MAX_NOTES && !TopicRoles.isEmptiedByItsApplication(topic.name())) {
        for (PointName point : beforeLosses(topic, Math.max(1, MAX_DELETIONS / topics.size()))) {
          notes.add(
              "'%s' has lost records sooner than its retention explains. For the last point before, use %s."
                  .formatted(topic.name(), EarlierPoints.option(point)));
        }
      }
    }
    return notes;
  }

  /** The points before the first and before the last loss. */
  private Set<PointName> beforeLosses(SavedTopic chosen, int maxDeletions) {
    var found = new TreeSet<PointName>();
    Set<Integer> open = new TreeSet<>();
    // Compaction may move a partition's start, but leaves its last records.
    IntStream.range(0, chosen.partitions().size())
        .filter(
            i ->
                TopicRisks.deletes(chosen.settings().effective())
                    || isEmpty(chosen.partitions().get(i)))
        .forEach(open::add);
    SavedTopic later = chosen;
    int index = -1;
    for (int step = 0; step < maxDeletions; step++) {
      index = lastBeforeDeletion(later, open, index);
      Optional<SavedTopic> earlier =
          topicAt(index, chosen).filter(it -> it.id().equals(chosen.id()));
      if (earlier.isEmpty()) {
        break;
      }
      List<Integer> cut =
          cut(earlier.get(), later, open).stream()
              .filter(i -> !isEmpty(earlier.get().partitions().get(i)))
              .toList();
      if (isEarly(chosen, index, earlier.get(), later, cut)) {
        found.add(names.get(index));
      } else {
        cut.forEach(open::remove);
      }
      later = earlier.get();
    }
    return found.isEmpty() ? found : new TreeSet<>(List.of(found.first(), found.last()));
  }

  /** The index of the next point in which a partition starts earlier, or the topic is another. */
  private int lastBeforeDeletion(SavedTopic later, Set<Integer> open, int laterIndex) {
    if (open.stream()
        .allMatch(
            i -> i >= later.partitions().size() || later.partitions().get(i).startOffset() == 0)) {
      return names.size();
    }
    IntPredicate differs =
        index ->
            read(index).isPresent()
                && read(index)
                    .flatMap(point -> point.topic(later.name()))
                    .map(
                        it ->
                            it.isComplete()
                                && (!it.id().equals(later.id()) || !cut(it, later, open).isEmpty()))
                    .orElse(true);
    int same = laterIndex;
    int other = laterIndex + 1;
    while (other < names.size() && !differs.test(other)) {
      same = other;
      other = Math.min(names.size(), 2 * other - laterIndex);
    }
    while (other - same > 1) {
      int middle = (same + other) / 2;
      if (differs.test(middle)) {
        other = middle;
      } else {
        same = middle;
      }
    }
    return other;
  }

  /** The partitions whose start has moved on. */
  private static List<Integer> cut(SavedTopic earlier, SavedTopic later, Set<Integer> among) {
    return among.stream()
        .filter(i -> i < Math.min(earlier.partitions().size(), later.partitions().size()))
        .filter(
            i ->
                earlier.partitions().get(i).startOffset() < later.partitions().get(i).startOffset())
        .toList();
  }

  private boolean isEarly(
      SavedTopic chosen, int index, SavedTopic earlier, SavedTopic later, List<Integer> cut) {
    try {
      long maxBytes = usualLimit(chosen, index, "retention.bytes");
      // Retention by size leaves a partition at least that size.
      boolean mayBeFull =
          maxBytes < Long.MAX_VALUE
              && chains.find(later).stream().mapToLong(it -> it.object().sizeBytes()).sum()
                  >= maxBytes;
      List<Integer> unexplained =
          cut.stream()
              .filter(i -> !mayBeFull || (maxBytes > 0 && isEmpty(later.partitions().get(i))))
              .toList();
      return !unexplained.isEmpty()
          && lacksBatchAfter(
              chosenAtMs - usualLimit(chosen, index, "retention.ms"),
              earlier,
              later,
              Set.copyOf(unexplained));
    } catch (BackupException unreadable) {
      return false; // The restore doesn't need these packs.
    }
  }

  /**
   * A lower limit at the time of the deletion was a slip if the topic had more before and after.
   */
  private long usualLimit(SavedTopic chosen, int index, String key) {
    long now = RestoredRetention.limit(chosen, key);
    long before = 0;
    for (int back = 0; before < now; back = 2 * back + 1) {
      before =
          Math.max(
              before,
              topicAt(Math.min(names.size() - 1, index + back), chosen)
                  .filter(it -> it.id().equals(chosen.id()))
                  .map(it -> RestoredRetention.limit(it, key))
                  .orElse(0L));
      if (index + back >= names.size() - 1) {
        break;
      }
    }
    return Math.min(now, before);
  }

  /**
   * Bisects the packs for a deleted batch with a later timestamp. After ordinary expiry, the first
   * pack that is young enough has no deleted batch, which ends the search.
   */
  private boolean lacksBatchAfter(
      long timestampMs, SavedTopic earlier, SavedTopic later, Set<Integer> partitions) {
    List<ChainReader.Found> packs = new ArrayList<>(chains.find(earlier));
    packs.removeIf(pack -> pack.object().modifiedTimestampMs() < timestampMs);
    for (int loads = 0; loads < MAX_PACKS_PER_DELETION && !packs.isEmpty(); loads++) {
      int at = loads == 0 ? 0 : packs.size() / 2;
      ChainReader.Found pack = packs.remove(at);
      boolean hasDeleted = false;
      boolean hasKept = false;
      for (Piece piece : chains.load(pack)) {
        if (!partitions.contains(piece.partition())) {
          continue;
        }
        SavedPartition before = earlier.partitions().get(piece.partition());
        for (RecordBatch batch : piece.batches()) {
          if (batch.baseOffset() >= later.partitions().get(piece.partition()).startOffset()) {
            hasKept = true;
          } else if (batch.nextOffset() > before.startOffset()
              && batch.maxTimestamp() > timestampMs) {
            return true;
          } else {
            hasDeleted = true;
          }
        }
      }
      if (hasDeleted) {
        packs.subList(0, at).clear();
      } else if (hasKept) {
        packs.subList(at, packs.size()).clear();
      }
    }
    return false;
  }

  private static boolean isEmpty(SavedPartition partition) {
    return partition.startOffset() == partition.endOffset();
  }

  private Optional<SavedTopic> topicAt(int index, SavedTopic chosen) {
    return index < names.size()
        ? read(index).flatMap(point -> point.topic(chosen.name())).filter(SavedTopic::isComplete)
        : Optional.empty();
  }

  private Optional<Point> read(int index) {
    Optional<Point> point =
        cache.computeIfAbsent(index, any -> EarlierPoints.read(backup, names.get(index)));
    if (cache.size() > MAX_CACHED_POINTS) {
      cache.remove(cache.keySet().iterator().next());
    }
    return point;
  }
}
