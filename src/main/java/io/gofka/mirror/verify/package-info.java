/**
 * Compares the records of a mirrored topic with its source, on the offsets that both sides have.
 *
 * <p>{@link io.gofka.mirror.verify.TopicVerifier} goes through the partitions, and gives a {@link
 * io.gofka.mirror.verify.Verification}. {@code ClusterSide} reads one cluster through its client.
 * The rules do no I/O: {@code BatchComparison} compares batches byte for byte, and {@code
 * KeyComparison} compares each key's last committed value, because each side compacts on its own.
 *
 * <p>After a forced promotion, {@code MissingRecords} finds the records that only the source has,
 * from the {@code Divergence} of the two logs. {@link io.gofka.mirror.verify.Recovery} plans their
 * copy, and {@code RecoveryWriter} appends them here, each with its {@code Origin}.
 */
package io.gofka.mirror.verify;
