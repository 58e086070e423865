package io.gofka.client.fetch;

import io.gofka.client.connection.Cluster;
import io.vertx.core.Future;
import java.util.Optional;

/** What one subscriber reads. */
interface Range {
  /** Finds the offsets as they are now. */
  Future<OffsetRanges> find(Cluster cluster, OffsetLookup lookup);

  /** The topic whose partitions belong to the range also when they are added later. */
  Optional<String> growingTopic();
}
