package io.gofka.log.tier.owner;

import io.gofka.common.ApiException;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TiersImage;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import io.gofka.protocol.message.ClaimBucketResponse;
import io.gofka.protocol.message.ClaimBucketResponse.ForeignMark;
import io.gofka.protocol.message.ClaimBucketResponse.LentFolder;
import io.gofka.protocol.message.ClaimBucketResponse.UnusedUploads;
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
  static ClaimBucketResponse read(
      Bucket bucket,
      MarkListing listing,
      ClusterImage image,
      String location,
      BooleanSupplier hasTime) {
    TiersImage tiers = image.tiers();
    var answer =
        new ClaimBucketResponse()
            .location(location)
            .newLocation(Rounds.isNewLocation(bucket, image, location))
            .conflict(tiers.ownership().hasConflict());
    listing.marksThat(mark -> !tiers.isOwn(mark)).stream()
        .limit(MAX_SHOWN)
        .forEach(
            mark ->
                answer
                    .marks()
                    .add(
                        new ForeignMark()
                            .name(mark.toString())
                            .writtenMs(listing.marks().get(mark))));
    listing.loans().stream()
        .limit(MAX_SHOWN)
        .forEach(
            loan ->
                answer
                    .loans()
                    .add(new LentFolder().folder(loan.folder()).borrower(loan.borrower())));
    answer.conflict(answer.conflict() || !answer.marks().isEmpty());
    Set<String> lent = listing.lentFolders();
    Map<String, UnusedUploads> byFolder = new TreeMap<>();
    for (Sweep.Target target : targets(image)) {
      if (answer.conflict() || lent.contains(target.topicFolder())) {
        var unused =
            byFolder.computeIfAbsent(
                target.topicFolder(), folder -> new UnusedUploads().folder(folder));
        if (!count(bucket, new Sweep(target), unused, hasTime)) {
          answer.unexamined(answer.unexamined() + 1);
        }
      }
    }
    return answer.unused(byFolder.values().stream().filter(it -> it.count() > 0).toList());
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
      Bucket bucket, Sweep sweep, UnusedUploads sum, BooleanSupplier hasTime) {
    try {
      while (hasTime.getAsBoolean()) {
        for (Bucket.Entry object : sweep.nextPage(bucket)) {
          if (ObjectKey.parse(object.key())
              .filter(key -> key.kind() == ObjectKey.Kind.LOG)
              .isPresent()) {
            sum.count(sum.count() + 1)
                .sizeBytes(sum.sizeBytes() + object.sizeBytes())
                .latestMs(Math.max(sum.latestMs(), object.modifiedTimestampMs()));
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
