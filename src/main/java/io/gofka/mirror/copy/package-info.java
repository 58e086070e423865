/**
 * Copies a mirror's records: the leader of each mirrored partition fetches the source's batches as
 * a consumer with {@code read_uncommitted}, and appends them with their offsets. Batches are never
 * decompressed. The end of the local log is the position; nothing else is stored.
 *
 * <p>{@link io.gofka.mirror.copy.MirroredPartition} has the rules of one partition, and asks for
 * one {@link io.gofka.mirror.copy.CopyStep} at a time. {@link io.gofka.mirror.copy.MirrorFetcher}
 * collects the steps of all partitions of a mirror; {@code SourceSteps} and {@code LocalSteps}
 * carry them out.
 */
package io.gofka.mirror.copy;
