package io.gofka.log.shard.damage;

import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.shard.damage.CopySources.Holder;

/**
 * A guide, as the package's description defines it.
 *
 * @param segmentsHash identifies the state of the replica's compaction
 */
record Guide(Holder source, long segmentsHash) {
  /** Whether the copy comes from this replica, and the replica hasn't compacted since. */
  boolean hasGiven(Holder holder, Copy copy) {
    return holder.equals(source) && copy.source().segmentsHash() == segmentsHash;
  }
}
