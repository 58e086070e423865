package io.gofka.log.tier.owner;

import io.gofka.common.ApiException;
import io.gofka.log.message.ClaimBucket;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TiersImage;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** What a claim would remove, and the uploads that would then be deleted. Runs on a worker. */
final class ClaimPreview {
  /** Of marks, and of loans. */
  private static final int MAX_SHOWN = 1_000;

  private ClaimPreview() {}

  /**
   * @param image not older than the listing, so that it knows all own marks
   * @param hasTime false when the remaining folders are only to be counted
   */
  static ClaimBucket.Preview read(
      Bucket bucket,
      MarkListing listing,
      ClusterImage image,
      String location,
      BooleanSupplier hasTime) {
    TiersImage tiers = image.tiers();
    List<ClaimBucket.OtherMark> foreign =
        listing.marksThat(mark -> !tiers.isOwn(mark)).stream()
            .limit(MAX_SHOWN)
            .map(mark -> new ClaimBucket.OtherMark(mark, listing.marks().get(mark)))
            .toList();
    boolean hasConflict = tiers.ownership().hasConflict() || !foreign.isEmpty();
    Set<String> lent = listing.lentFolders();
    Map<String, ClaimBucket.Unused> byFolder = new TreeMap<>();
    int unexamined = 0;
    for (Sweep.Target target : targets(image)) {
      boolean isAtStake = hasConflict || lent.contains(target.topicFolder());
      if (isAtStake && !count(bucket, new Sweep(target), byFolder, hasTime)) {
        unexamined++;
      }
    }
    return new ClaimBucket.Preview(
        location,
        listing.isNewLocation(bucket, image, location),
        hasConflict,
        foreign,
        listing.loans().stream().limit(MAX_SHOWN).toList(),
        List.copyOf(byFolder.values()),
        unexamined);
  }

  private static List<Sweep.Target> targets(ClusterImage image) {
    List<Sweep.Target> targets = new ArrayList<>();
    image
        .tiers()
        .deletedFolders()
        .keySet()
        .forEach(folder -> targets.add(new Sweep.WholeFolder(folder)));
    image
        .tiers()
        .topics()
        .forEach(
            (id, topic) -> {
              for (int i = 0; i < image.topicsById().get(id).partitions().size(); i++) {
                List<ObjectKey> current =
                    ObjectKey.parse(topic.pointer(i).manifest()).stream().toList();
                targets.add(new Sweep.Unnamed(topic.folder(), i, Long.MAX_VALUE, current));
              }
            });
    return targets;
  }

  /** Returns whether the whole folder is counted. */
  private static boolean count(
      Bucket bucket,
      Sweep sweep,
      Map<String, ClaimBucket.Unused> byFolder,
      BooleanSupplier hasTime) {
    try {
      while (hasTime.getAsBoolean()) {
        for (Bucket.Entry object : sweep.nextPage(bucket)) {
          if (ObjectKey.parse(object.key())
              .filter(key -> key.kind() == ObjectKey.Kind.LOG)
              .isPresent()) {
            var upload =
                new ClaimBucket.Unused(
                    sweep.target().topicFolder(),
                    1,
                    object.sizeBytes(),
                    object.modifiedTimestampMs());
            byFolder.merge(upload.folder(), upload, ClaimBucket.Unused::plus);
          }
        }
        if (sweep.isDone()) {
          return true;
        }
      }
      return false;
    } catch (ApiException | BucketException unreadable) {
      return false; // The manifest of a cluster that was restored from a backup may be long gone.
    }
  }
}
