package io.gofka.log.tier.owner;

import io.gofka.log.tier.format.LoanKey;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.TiersImage;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a {@link LoanKey} for each folder that this cluster borrows. An owner's claim removes the
 * keys, so they are checked again and again.
 */
final class LoansShell {
  private final OwnerCallsShell calls;
  private List<String> returned = List.of();

  LoansShell(OwnerCallsShell calls) {
    this.calls = calls;
  }

  /** Puts the keys that are missing, and removes the keys that were unused for the delete delay. */
  Future<Void> renew() {
    ClusterImage image = calls.image();
    TiersImage tiers = image.tiers();
    DeleteDelay delay = DeleteDelay.of(image);
    Set<String> held = tiers.borrowedFolders();
    List<String> ended = new ArrayList<>();
    tiers
        .loans()
        .minusAll(held)
        .forEach(
            (folder, unusedSince) -> {
              boolean hasEnded =
                  unusedSince != TiersImage.IN_USE
                      && tiers.ownership().hasWaited(unusedSince, delay);
              (hasEnded ? ended : held).add(folder);
            });
    if (held.isEmpty() && ended.isEmpty()) {
      return Future.succeededFuture();
    }
    return calls
        .change(
            bucket -> {
              putMissing(bucket, held, image.clusterId());
              keys(ended, image.clusterId()).forEach(key -> bucket.delete(key.toString()));
            })
        .onSuccess(done -> returned = ended);
  }

  /** A folder that was copied to the top of the bucket has no owner to tell. */
  private static Stream<LoanKey> keys(Collection<String> folders, String clusterId) {
    return folders.stream()
        .map(folder -> new LoanKey(folder, clusterId))
        .filter(key -> !key.owner().isEmpty());
  }

  /** An owner whose folder can't be written must not cost the other owners their keys. */
  private static void putMissing(Bucket bucket, Set<String> folders, String clusterId) {
    Map<String, List<LoanKey>> byOwner =
        keys(folders, clusterId)
            .collect(Collectors.groupingBy(LoanKey::owner, TreeMap::new, Collectors.toList()));
    List<String> problems = new ArrayList<>();
    byOwner.forEach(
        (owner, keys) -> {
          try {
            Set<LoanKey> present = MarkListing.read(bucket, owner).loans();
            keys.stream().filter(key -> !present.contains(key)).forEach(key -> key.putInto(bucket));
          } catch (BucketException failed) {
            problems.add(
                "Cluster "
                    + owner
                    + " can't be told that restored topics read its folders. "
                    + failed.getMessage());
          }
        });
    if (!problems.isEmpty()) {
      throw new BucketException(problems.get(0));
    }
  }

  /** The folders whose keys were removed since the last call, for the controllers to forget. */
  List<String> takeReturned() {
    List<String> taken = returned;
    returned = List.of();
    return taken;
  }
}
