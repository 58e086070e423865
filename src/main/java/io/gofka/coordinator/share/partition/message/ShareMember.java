package io.gofka.coordinator.share.partition.message;

import io.gofka.log.message.LogShards;

/** The member of a share group that sends a request. */
public record ShareMember(String groupId, String memberId) {
  /**
   * Selects the verticle that has all share partitions of this group on this broker, for {@code
   * Address.at}. There are as many of them as log shards.
   */
  public int shard(LogShards shards) {
    return Math.floorMod(groupId.hashCode(), shards.count());
  }
}
