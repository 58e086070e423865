package io.gofka.log.tier;

import io.gofka.log.tier.TierStep.Delete;
import io.gofka.log.tier.TierStep.ListPage;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.Bucket;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the objects of a partition's own folder that no manifest can name again: those up to the
 * committed generation that its manifest doesn't name. That stays true for ever, so a deposed
 * leader or a late DELETE does no harm. Part of {@link TieredPartition}.
 */
final class Orphans {
  /** Time for the reads that began with the previous manifest. */
  static final long DELETE_AFTER_MS = 60_000;

  static final long LIST_INTERVAL_MS = 24 * 3_600_000L;

  /** A PUT of the previous leader may land after the first listing. */
  static final long SECOND_LIST_AFTER_MS = 60_000;

  /** While the bucket is ahead of the pointer. */
  static final long CHECK_INTERVAL_MS = 600_000;

  /** Further ones are left to another listing. */
  static final int MAX_KEYS = 10_000;

  private static final int MAX_DELETES = 100;

  private final String folder;
  private final Map<ObjectKey, Long> deleteAtMs = new LinkedHashMap<>();

  /** Of the next generation: its commit decides on them. */
  private final Set<ObjectKey> undecided = new LinkedHashSet<>();

  private TierPointer pointer = TierPointer.EMPTY;
  private Optional<Manifest> manifest = Optional.empty();
  private String token = Bucket.NO_TOKEN;
  private long listAtMs = Long.MIN_VALUE;
  private long listIntervalMs;
  private boolean isChecked;
  private boolean hasSkipped;
  private String problem = "";

  Orphans(String folder, int leaderEpoch) {
    this.folder = folder;
    this.listIntervalMs = leaderEpoch == 0 ? LIST_INTERVAL_MS : SECOND_LIST_AFTER_MS;
  }

  /** Whether a whole listing has shown that the bucket is not ahead of the pointer. */
  boolean isChecked() {
    return isChecked;
  }

  /** Whether the folder is known to have no object of the next generation, either. */
  boolean hasNothingAhead(long nowMs) {
    return isChecked && !hasSkipped && nowMs < listAtMs && undecided.isEmpty();
  }

  boolean needsCommit() {
    return !undecided.isEmpty();
  }

  String problem() {
    return problem;
  }

  /**
   * @param named the manifest of {@code committed}; empty while it isn't loaded
   */
  void onCommitted(TierPointer committed, Optional<Manifest> named, long nowMs) {
    Optional<ObjectKey> replaced = ObjectKey.parse(pointer.manifest());
    List<Piece> before = manifest.map(Manifest::pieces).orElse(List.of());
    List<ObjectKey> decided = List.copyOf(undecided);
    pointer = committed;
    manifest = named;
    undecided.clear();
    replaced.ifPresent(key -> mayExist(key, nowMs));
    decided.forEach(key -> mayExist(key, nowMs));
    for (int i = 0; i < before.size() && before.get(i).endOffset() <= pointer.startOffset(); i++) {
      mayExist(before.get(i).key(), nowMs);
      mayExist(before.get(i).metaKey(), nowMs);
    }
  }

  void mayExist(ObjectKey key, long nowMs) {
    if (!key.folder().equals(folder)
        || key.toString().equals(pointer.manifest())
        || manifest.filter(it -> it.names(key)).isPresent()) {
      return;
    }
    if (manifest.isEmpty() || deleteAtMs.size() + undecided.size() >= MAX_KEYS) {
      hasSkipped = true;
    } else if (key.generation() > pointer.generation()) {
      undecided.add(key);
    } else {
      deleteAtMs.putIfAbsent(key, nowMs + DELETE_AFTER_MS);
    }
  }

  Optional<TierStep> next(long nowMs) {
    boolean hasRoom = manifest.isPresent() && deleteAtMs.isEmpty() && undecided.isEmpty();
    if (hasSkipped && hasRoom && isChecked && token.equals(Bucket.NO_TOKEN)) {
      hasSkipped = false;
      listAtMs = nowMs;
    }
    if (nowMs >= listAtMs) {
      return Optional.of(new ListPage(folder + "/", token));
    }
    List<ObjectKey> due =
        deleteAtMs.entrySet().stream()
            .takeWhile(entry -> isChecked && entry.getValue() <= nowMs)
            .limit(MAX_DELETES)
            .map(Map.Entry::getKey)
            .toList();
    return due.isEmpty() ? Optional.empty() : Optional.of(new Delete(due));
  }

  void onListed(Bucket.Page page, long nowMs) {
    for (Bucket.Entry object : page.objects()) {
      var key = ObjectKey.parse(object.key()).filter(it -> it.folder().equals(folder));
      if (key.isPresent() && key.get().generation() > pointer.generation() + 1) {
        stop(key.get(), nowMs);
        return;
      }
      key.ifPresent(it -> mayExist(it, nowMs));
    }
    token = page.nextToken();
    if (page.isLast()) {
      isChecked = true;
      problem = "";
      listAtMs = nowMs + listIntervalMs;
      listIntervalMs = LIST_INTERVAL_MS;
    }
  }

  /** The next listing begins anew, because a server may refuse an old token for ever. */
  void onListingFailed() {
    token = Bucket.NO_TOKEN;
  }

  void onDeleted(List<ObjectKey> keys) {
    keys.forEach(deleteAtMs::remove);
  }

  private void stop(ObjectKey ahead, long nowMs) {
    isChecked = false;
    deleteAtMs.clear();
    undecided.clear();
    token = Bucket.NO_TOKEN;
    listAtMs = nowMs + CHECK_INTERVAL_MS;
    problem =
        ("The object %s is newer than the controllers' generation %s, as after metadata was restored"
                + " from a backup. Uploads and deletions are stopped. Copy the topic's folder, and"
                + " restore the topic from there.")
            .formatted(ahead, pointer.generation());
  }
}
