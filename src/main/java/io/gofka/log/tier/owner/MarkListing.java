package io.gofka.log.tier.owner;

import io.gofka.log.tier.format.LoanKey;
import io.gofka.log.tier.format.MarkObject;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.metadata.image.BucketOwnership;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Mark;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The marks and loans in one cluster's folder.
 *
 * @param marks each with the time of its PUT, by the bucket's clock
 */
record MarkListing(Map<Mark, Long> marks, Set<LoanKey> loans) {
  private static final int MAX_OBJECTS = 50_000;
  private static final int FOLDERS_TRIED = 10;

  /** On a worker. */
  static MarkListing read(Bucket bucket, String clusterId) {
    var found = new MarkListing(new LinkedHashMap<>(), new LinkedHashSet<>());
    String prefix = MarkObject.prefix(clusterId);
    String token = Bucket.NO_TOKEN;
    do {
      Bucket.Page page = bucket.list(prefix, Bucket.Depth.ALL, token);
      for (Bucket.Entry object : page.objects()) {
        MarkObject.parse(object.key())
            .ifPresent(mark -> found.marks.put(mark, object.modifiedTimestampMs()));
        LoanKey.parse(object.key()).ifPresent(found.loans::add);
      }
      if (found.marks.size() + found.loans.size() > MAX_OBJECTS) {
        throw new BucketException(
            "The folder "
                + prefix
                + " has more than 50,000 objects: allow the brokers to delete objects, and delete the oldest marks.");
      }
      token = page.nextToken();
    } while (!token.equals(Bucket.NO_TOKEN));
    return found;
  }

  List<Mark> marksThat(Predicate<Mark> test) {
    return marks.keySet().stream().filter(test).toList();
  }

  /** Whether the cluster has objects, but not at the location of this listing. On a worker. */
  boolean isNewLocation(Bucket bucket, ClusterImage image, String location) {
    BucketOwnership ownership = image.tiers().ownership();
    if (location.equals(ownership.location())
        || !marksThat(mark -> mark.round() >= ownership.lastRound()).isEmpty()) {
      return false;
    }
    if (ownership.lastRound() > 0) {
      return true;
    }
    // Release 0.2.0 has left no marks, only uploads.
    List<String> folders =
        image.tiers().topics().values().stream()
            .flatMap(topic -> topic.pointers().values().stream())
            .flatMap(pointer -> ObjectKey.parse(pointer.manifest()).stream())
            .map(ObjectKey::folder)
            .limit(FOLDERS_TRIED)
            .toList();
    return !folders.isEmpty()
        && folders.stream()
            .allMatch(
                folder ->
                    bucket
                        .list(folder + "/", Bucket.Depth.ALL, Bucket.NO_TOKEN)
                        .objects()
                        .isEmpty());
  }

  SortedSet<String> lentFolders() {
    return loans.stream().map(LoanKey::folder).collect(Collectors.toCollection(TreeSet::new));
  }
}
