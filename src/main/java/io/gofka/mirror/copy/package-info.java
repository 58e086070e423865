/**
 * Copies a mirror's records: the leader of each mirrored partition fetches the source's batches as
 * a consumer with {@code read_uncommitted}, and appends them with their offsets. The end of the
 * local log is the position; nothing else is stored.
 *
 * <p>{@link io.gofka.mirror.copy.MirroredPartition} has the rules of one partition, and asks for
 * one {@link io.gofka.mirror.copy.CopyStep} at a time. {@link io.gofka.mirror.copy.MirrorFetcher}
 * collects the steps of all partitions of a mirror; {@code SourceSteps} and {@code LocalSteps}
 * carry them out.
 *
 * <h2>Sources that form their batches anew</h2>
 *
 * <p>Kafka sends the batches that it has stored, and the mirror doesn't decompress them. Another
 * source may send the same records in other batches for each fetch. If the source's header differs
 * from the last local batch, an {@link io.gofka.mirror.copy.Alignment} compares the records of
 * both. It also cuts a batch that begins before the local end.
 *
 * <h2>Compacted topics</h2>
 *
 * <p>The source removes tombstones and transaction markers after {@code delete.retention.ms}, by
 * default a day. A copy that is behind for longer can miss them, and would show deleted keys or
 * aborted records. So a topic becomes {@code unsure} in these cases:
 *
 * <ul>
 *   <li>It is behind by more than {@code delete.retention.ms}, and by more than four minutes.
 *   <li>It is behind by {@code delete.retention.ms}, and the source's batches lack an offset.
 * </ul>
 *
 * <p>Compaction at the source can also remove the last copied batch, which would show that the
 * source has lost records in an election. The topic then becomes {@code unsure} with its next
 * batch, unless the source's leader epoch is known to be unchanged. That epoch isn't stored, so a
 * new local leader knows this only for epoch 0.
 *
 * <p>Cutting the source's {@code delete.retention.ms} to less than a quarter can also make the
 * topic {@code unsure}. If that setting was cut and restored while the mirror was down, the mirror
 * can't know: run {@code verify}.
 *
 * <p>Older releases of Kafka can remove the last batches of a log (KAFKA-17076). After at least ten
 * seconds of empty answers, the mirror appends an empty batch, so that both logs end at the same
 * offset. If the source later shows a batch in that gap, the topic stops as {@code diverged}.
 * Offsets in the tiered storage of Kafka 3.5 or later never count as a gap.
 */
package io.gofka.mirror.copy;
