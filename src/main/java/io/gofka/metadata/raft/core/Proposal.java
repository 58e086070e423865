package io.gofka.metadata.raft.core;

import java.util.List;

/**
 * A proposal that is in the leader's log.
 *
 * @param index the index of the entry if it is committed
 * @param effects to be carried out by the owner
 */
public record Proposal(long term, long index, List<RaftEffect> effects) {
  public Proposal {
    effects = List.copyOf(effects);
  }
}
