/**
 * A round of a backup. {@link io.gofka.backup.run.Round} has the order of its steps, and writes the
 * points. {@code TopicCopies} follows the cluster's topics. {@code Cut} fixes the ends of all
 * partitions at one moment, while {@code Holds} lets the commits of transactions wait.
 *
 * <p>{@code Copier} fetches with the mirrors' {@link io.gofka.mirror.copy.SourceSteps}. The
 * mirrors' {@link io.gofka.mirror.copy.MirroredPartition} decides each step, and {@code
 * PartitionCopy} stands in for the local log. Where a mirror would stop, a backup copies the
 * partition again, because the earlier points keep the earlier records. {@code CopyPasses} compares
 * such copies. {@code TopicCopy} collects the batches into packs. {@code AccessReader} and {@code
 * AccessFile} make the point's cluster file.
 */
package io.gofka.backup.run;
