package io.gofka.metadata.image;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the controllers keep beside a partition's pointer, so that the wait before a deletion
 * survives restarts and new leaders.
 *
 * @param commits oldest first: the last commit of each quarter of the delete delay, back to the
 *     first commit that has waited the whole delay. Empty for a pointer of release 0.2.0.
 * @param borrowedFolders the other topics' folders that the current manifest uses
 */
public record ManifestHistory(List<Commit> commits, List<String> borrowedFolders) {
  public static final ManifestHistory EMPTY = new ManifestHistory(List.of(), List.of());

  private static final int COMMITS_PER_DELAY = 4;

  /**
   * @param quietMs see {@link BucketOwnership#quietMs}
   */
  public record Commit(String manifest, long quietMs) {}

  public ManifestHistory {
    commits = List.copyOf(commits);
    borrowedFolders = List.copyOf(borrowedFolders);
  }

  public ManifestHistory withCommit(String manifest, BucketOwnership ownership, DeleteDelay delay) {
    SortedMap<Long, Commit> kept = new TreeMap<>();
    long periodMs = delay.ms() / COMMITS_PER_DELAY;
    for (Commit commit : commits) {
      if (ownership.hasWaited(commit.quietMs(), delay)) {
        kept.clear();
      }
      kept.put(ownership.waitsFrom(commit.quietMs()) / periodMs, commit);
    }
    kept.put(ownership.quietMs() / periodMs, new Commit(manifest, ownership.quietMs()));
    return new ManifestHistory(List.copyOf(kept.values()), borrowedFolders);
  }

  public ManifestHistory withBorrowedFolders(List<String> folders) {
    return new ManifestHistory(commits, folders);
  }

  /**
   * The newest manifest that was committed a whole delay ago. What it had dropped may be deleted.
   */
  public Optional<String> settledManifest(
      TierPointer pointer, BucketOwnership ownership, DeleteDelay delay) {
    List<Commit> known =
        commits.isEmpty() && pointer.hasManifest()
            ? List.of(new Commit(pointer.manifest(), 0))
            : commits;
    return known.stream()
        .filter(commit -> ownership.hasWaited(commit.quietMs(), delay))
        .reduce((earlier, later) -> later)
        .map(Commit::manifest);
  }
}
