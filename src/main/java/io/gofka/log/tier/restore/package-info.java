/**
 * Finds in the bucket what a topic is restored from: a deleted topic's folder, or another
 * cluster's. {@link BucketSearch} lists folders and marks, {@link PartitionSearch} chooses a
 * partition's uploads within one {@link History}, {@link FoundFolder} makes the controller's
 * command of them, and {@link RestoreVerticle} runs all that within a request's time. Only {@link
 * Borrowing} writes to the bucket.
 *
 * <ul>
 *   <li>If objects are missing, a partition gets only the uploads after its last gap.
 *   <li>If the old cluster still runs, the restore keeps it from deleting in the folder, or warns
 *       that it can't.
 *   <li>After a claim, only the claiming cluster's history is listed.
 *   <li>A lost manifest is rebuilt with a request for each upload, which may need a longer timeout.
 *       Deleted records may then be back. An upload that replaced a lost object counts as missing.
 *   <li>An upload that a later leader has {@linkplain Replacements replaced} is left out, unless
 *       the name of its manifest shows a repair. The plan names a last upload that is in doubt.
 *   <li>The plan names the uploads that are {@linkplain PassedOver passed over} and may have
 *       offsets that the partition doesn't get. A restore deletes nothing in another cluster's
 *       folder. A recovery deletes nothing in a folder with such uploads if the logs may lack
 *       records. It also spares a folder with the {@linkplain LastCopies last copy} of records.
 *   <li>If all manifests are lost, the topic loses its settings, and gets unlimited retention.
 *   <li>Where a copy of the cluster has uploaded nothing to a partition, its history includes the
 *       original's uploads of the first minute after the copying.
 *   <li>The history {@code 0-0000000000000000} ignores all marks. Without marks, each partition
 *       gets its highest upload, and the restore names the partitions with two writers.
 *   <li>The restored topic refuses a producer whose id is from another cluster, or from before this
 *       cluster's first restore or mirror.
 * </ul>
 */
package io.gofka.log.tier.restore;
