package io.gofka.log.tier.restore;

import io.gofka.log.tier.format.LoanKey;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bus.WaitingRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Puts a restored topic's {@link LoanKey}s, without waiting for the next round of marks.
 *
 * @param clusterId of the borrower
 * @param plan which the controller has committed, so that later rounds renew and remove the keys
 */
public record Borrowing(String clusterId, FoundFolder.Plan plan) implements WaitingRequest {
  private static final int WAIT_MS = 10_000;

  /** Three rounds of marks at the longest interval. */
  private static final long RECENT_MS = 180_000;

  @Override
  public int maxWaitMs() {
    return WAIT_MS;
  }

  /** Blocks, and returns the notes for the user. */
  List<String> putKeys(BucketSearch search, long timestampMs) {
    Set<String> folders = new TreeSet<>(plan.command().borrowedFolders());
    if (!plan.command().takesBack()) {
      folders.add(plan.command().folder());
    }
    List<String> notes = new ArrayList<>();
    for (String folder : folders) {
      var key = new LoanKey(folder, clusterId);
      try {
        if (BucketSearch.isClusterId(key.owner())) {
          key.putInto(search.bucket());
          aboutOwner(key, search.histories(folder), timestampMs).ifPresent(notes::add);
        }
      } catch (BucketException failure) {
        notes.add(warning("Cluster " + key.owner(), failure));
      }
    }
    return notes;
  }

  private Optional<String> aboutOwner(LoanKey key, List<History> histories, long timestampMs) {
    String owner = "Cluster " + key.owner();
    if (histories.contains(History.UNMARKED)) {
      boolean hasUploaded =
          key.folder().equals(plan.command().folder())
              && plan.described().uploadedMs() > timestampMs - RECENT_MS;
      return Optional.of(
          ("Warning: %s%s has no marks in the bucket, as with release 0.2.0. While it runs, its"
                  + " retention and the deletion of its topic also destroy the restored records."
                  + " Stop it for good, or upgrade it.")
              .formatted(
                  owner,
                  hasUploaded
                      ? " has uploaded in the last minutes, so it seems to be still running. It"
                      : ""));
    }
    if (key.owner().equals(clusterId)
        || histories.stream().allMatch(it -> it.markedMs() <= timestampMs - RECENT_MS)) {
      return Optional.empty();
    }
    return Optional.of(
        owner
            + " has used the bucket in the last minutes, so it seems to be still running. Its later uploads are not restored. It deletes nothing more in "
            + key.folder()
            + " while this topic reads there.");
  }

  /** The note if the owner may not know of the loan. */
  public static String warning(String owner, Throwable failure) {
    return "Warning: "
        + owner
        + " could not be told that this topic reads its folder, and may delete the restored records if it still runs. The brokers try again. "
        + failure.getMessage();
  }
}
