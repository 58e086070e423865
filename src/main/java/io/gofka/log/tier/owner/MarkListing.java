package io.gofka.log.tier.owner;

import io.gofka.log.tier.format.LoanKey;
import io.gofka.log.tier.format.MarkObject;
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

  SortedSet<String> lentFolders() {
    return loans.stream().map(LoanKey::folder).collect(Collectors.toCollection(TreeSet::new));
  }
}
