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

  /** Known offsets of which none may be skipped. */
  record Whole(OffsetRanges offsets) implements Range {
    @Override
    public Future<OffsetRanges> find(Cluster cluster, OffsetLookup lookup) {
      return Future.succeededFuture(offsets);
    }

    @Override
    public Optional<String> growingTopic() {
      return Optional.empty();
    }
  }
}
