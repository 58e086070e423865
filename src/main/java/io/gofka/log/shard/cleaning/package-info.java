/**
 * When logs are compacted. The rules of compaction are in {@link io.gofka.log.compact}.
 *
 * <p>{@link LogCleanerVerticle} chooses the node's dirtiest log, and the {@link ShardCleaning} of
 * that log's shard controls the steps. {@link SegmentHolds} keeps other work away from the segments
 * meanwhile.
 */
package io.gofka.log.shard.cleaning;
