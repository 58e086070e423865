/**
 * The decisions of compaction, without files, threads or clocks: which part of a log may be cleaned
 * ({@link io.gofka.log.compact.CleaningScope}), the last offset of each key ({@link
 * io.gofka.log.compact.OffsetMap}), which batches and records stay ({@link
 * io.gofka.log.compact.BatchFilter}), which segments are merged ({@link
 * io.gofka.log.compact.SegmentGroups}), and how fast it may run ({@link
 * io.gofka.log.compact.Throttle}). {@code LogCleaning} in {@code io.gofka.log.partition} reads and
 * writes the files.
 *
 * <p>A replica may have missed a tombstone or a marker after an absence longer than {@code
 * delete.retention.ms}, a power failure, an unclean election, or a leader change while it was
 * catching up. It then copies the leader's log again. A replica in the ISR or the ELR always keeps
 * its log.
 */
package io.gofka.log.compact;
