package io.gofka.log.tier.restore;

import io.gofka.log.tier.format.ObjectKey;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells from a partition's objects whether a later leader has replaced an upload. A deposed
 * leader's last upload may never have been committed. After an unclean election, the next leader
 * has other records at its offsets.
 *
 * @param uploads the history's uploads with a readable meta, even if their batches are lost
 * @param withoutMeta the uploads and damaged manifests whose history no readable object tells
 * @param isOnlyHistory whether the bucket shows no copy of the cluster, whose generations and
 *     leader epochs would prove nothing
 */
record Replacements(List<Upload> uploads, List<ObjectKey> withoutMeta, boolean isOnlyHistory) {
  /** A later leader uses a generation again only if it was never committed. */
  boolean wasNeverCommitted(Upload upload) {
    return ofLaterLeaders(upload).anyMatch(it -> reusesGeneration(it.key(), upload.key()));
  }

  /**
   * The same offsets are weaker evidence, because a repair also uploads committed offsets again.
   */
  boolean isReplaced(Upload upload) {
    if (wasNeverCommitted(upload)) {
      return true;
    }
    long generation = upload.key().generation();
    boolean sharesOffsets =
        ofLaterLeaders(upload)
            .anyMatch(it -> it.key().generation() > generation && it.sharesOffsetsWith(upload));
    return (sharesOffsets || (isOnlyHistory && hasRivalWithoutMeta(upload)))
        && !isCommitted(upload);
  }

  private Stream<Upload> ofLaterLeaders(Upload upload) {
    return uploads.stream().filter(it -> it.isOfLaterLeaderThan(upload));
  }

  /** Also true if the later leader may be that of a copy. */
  boolean mayBeReplaced(Upload upload) {
    return isReplaced(upload) || (hasRivalWithoutMeta(upload) && !isCommitted(upload));
  }

  private boolean hasRivalWithoutMeta(Upload upload) {
    return withoutMeta.stream().anyMatch(key -> reusesGeneration(key, upload.key()));
  }

  /** A leader begins the next generation only after its commit. */
  private boolean isCommitted(Upload upload) {
    return isOnlyHistory
        && Stream.concat(uploads.stream().map(Upload::key), withoutMeta.stream())
            .anyMatch(
                key ->
                    key.leaderEpoch() == upload.key().leaderEpoch()
                        && key.generation() > upload.key().generation());
  }

  static boolean reusesGeneration(ObjectKey later, ObjectKey earlier) {
    return later.generation() == earlier.generation()
        && later.leaderEpoch() > earlier.leaderEpoch();
  }
}
