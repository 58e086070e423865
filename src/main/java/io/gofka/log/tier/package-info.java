/**
 * Tiered storage: the older part of a partition's log is in a bucket, as pieces that a manifest
 * lists. The controllers keep a pointer to the manifest that counts.
 *
 * <p>Start with {@link TieredPartition}, the rules of a leader: it hands out each {@link TierStep}
 * of uploads and retention, and of {@link Repairs}: {@link ObjectCheck} finds lost objects, and
 * {@link PieceChain} the pieces of a lost manifest. {@link PieceScan} reads a piece before its
 * upload.
 *
 * <p>Shards carry out the steps through an {@link Uploader}, a piece as a {@link PieceUpload}.
 * {@link TierVerticle} has the broker's {@link LazyBucket}, sends the commits, and runs the marks
 * and deletions.
 *
 * <ul>
 *   <li>{@code format}: the objects' keys and bytes.
 *   <li>{@code owner}: deletes objects, once marks show that no other cluster needs them.
 *   <li>{@code read}: what consumers and new replicas read from the bucket, through a cache.
 *   <li>{@code restore}: finds the manifests from which a topic is restored.
 *   <li>{@code verify}: checks the objects of a topic, for {@code gofka tiered verify}.
 * </ul>
 */
package io.gofka.log.tier;
