/**
 * How a shard appends and deletes records.
 *
 * <p>{@link ShardAppends} serves appends; start there. {@link AppendChecks} checks the records, and
 * {@link ShardVerifications} asks the coordinator of their transaction. {@link ShardWrites} writes
 * an {@link AppendGroup}, or a follower's records.
 *
 * <p>{@link ShardMarkers} appends transaction markers, {@link ShardMirrors} serves mirrors, and
 * {@link RecordDeletion} raises log start offsets. {@link AppendWatch} counts and samples the
 * appended records.
 */
package io.gofka.log.shard.append;
