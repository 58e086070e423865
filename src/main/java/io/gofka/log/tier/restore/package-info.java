/**
 * Finds in the bucket what a topic is restored from: a deleted topic's folder, or another
 * cluster's. {@link BucketSearch} lists folders and marks, {@link PartitionSearch} chooses a
 * partition's uploads within one {@link History}, {@link FoundFolder} makes the controller's
 * command of them, and {@link RestoreVerticle} runs all that within a request's time. Only {@link
 * Borrowing} writes to the bucket.
 */
package io.gofka.log.tier.restore;
