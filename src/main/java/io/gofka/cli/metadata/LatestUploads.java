package io.gofka.cli.metadata;

import io.gofka.log.tier.restore.BucketSearch;
import io.gofka.log.tier.restore.FoundPartition;
import io.gofka.log.tier.restore.History;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.recovery.TierRecovery;
import io.gofka.platform.bucket.Bucket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the last uploads of a cluster whose metadata is being recovered. Blocks on the bucket. */
final class LatestUploads implements TierRecovery.Uploads {
  private final BucketSearch search;
  private final Map<String, History> histories = new HashMap<>();

  LatestUploads(Bucket bucket) {
    this.search = new BucketSearch(bucket);
  }

  @Override
  public TierRecovery.Found latest(String topicFolder, int partition) {
    History history =
        histories.computeIfAbsent(topicFolder, folder -> search.histories(folder).get(0));
    FoundPartition found = search.partition(topicFolder, partition, history);
    List<String> notes = new ArrayList<>(found.notes());
    if (found.hasOtherHistory()) {
      notes.add(
          "A copy of the cluster has uploaded here. The cluster with the highest mark counts.");
    }
    var at = found.pointer();
    return new TierRecovery.Found(
        !at.manifest().isEmpty()
            ? new TierPointer(
                at.generation(), at.manifest(), at.startOffset(), at.endOffset(), at.lastEpoch())
            : TierPointer.EMPTY,
        notes);
  }
}
