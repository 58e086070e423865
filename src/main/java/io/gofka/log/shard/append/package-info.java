/**
 * How a shard appends and deletes records.
 *
 * <p>{@link ShardAppends} serves appends; start there. {@link AppendChecks} checks the records, and
 * {@link ShardVerifications} asks the coordinator of their transaction. {@link ShardWrites} writes
 * an {@link AppendGroup}, or a follower's records. {@link ShardSyncs} makes them durable, in a
 * {@link ShardJournal} or in their segment, and answers. {@link JournalCheckpoints} syncs the
 * segments later, so that the journal's files can be used again.
 *
 * <p>{@link ShardMarkers} appends transaction markers, {@link ShardMirrors} serves mirrors, and
 * {@link RecordDeletion} raises log start offsets. {@link AppendWatch} counts and samples the
 * appended records.
 *
 * <p>Every produced record is checked, also in compressed batches. A batch that consumers couldn't
 * read is refused with {@code INVALID_RECORD}. A wrong {@code maxTimestamp} and wrong offsets
 * within a batch are corrected.
 *
 * <p>If a segment's sync fails, or a failed write can't be undone, the outcome is unknown, and the
 * producer gets {@code REQUEST_TIMED_OUT}. After a failed sync, the broker checks the unsynced
 * records, and writes them again.
 */
package io.gofka.log.shard.append;
