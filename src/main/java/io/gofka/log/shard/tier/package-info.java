/**
 * A shard's use of tiered storage, whose rules and formats are in {@link io.gofka.log.tier}.
 *
 * <p>Other folders call only {@link ShardTier}. Behind it, {@link ShardUploads} uploads the
 * partitions that the shard leads, {@link ShardConfirmations} checks the bucket before local
 * records are deleted, and {@link ShardRemoteReads} reads from the bucket.
 */
package io.gofka.log.shard.tier;
