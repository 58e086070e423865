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
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>piece: a range of records that is uploaded as one object.
 *   <li>chunk: the smallest part of a piece that is downloaded.
 *   <li>meta: an object with the index of a piece's chunks, its aborted transactions, and the
 *       producer state.
 *   <li>manifest: an object that lists a partition's pieces.
 *   <li>pointer: the metadata that names a partition's current manifest.
 *   <li>mark: an object that shows which cluster uses the bucket.
 * </ul>
 *
 * <h2>One upload</h2>
 *
 * <ol>
 *   <li>On the leader, {@code TieredPartition} decides what to upload. {@code PartitionUploads}
 *       uploads a piece, its meta and a new manifest. A piece has only committed records, and ends
 *       before the first open transaction.
 *   <li>The controller commits the new {@code TierPointer} only if it has the current leader epoch
 *       and directly follows the previous pointer. That fences former leaders.
 *   <li>A replica deletes local records only if the committed pointer covers them, and {@code
 *       ShardConfirmations} has found their objects. A transaction's records or a snapshot of it
 *       stay until its marker is uploaded, see {@link RemovalCheck}. {@code Repairs} decides which
 *       lost objects the leader uploads again.
 *   <li>Only {@code log/tier/owner} deletes objects. It deletes an object that no manifest has
 *       listed for {@code gofka.remote.delete.delay.ms}, a day by default.
 *   <li>Brokers write only marks that their controllers have issued. Any other mark reveals a copy
 *       of the cluster, and pauses deletions.
 * </ol>
 *
 * <p>Replication sees only the local log, which starts at the first offset on disk. Clients get the
 * pointer's start offset instead. A replica that is empty, or ends before the uploads do, continues
 * after the last upload. It loads the producer state from the bucket ({@code ShardAdoptions}).
 *
 * <h2>One fetch</h2>
 *
 * <p>A shard reaches the bucket only through {@code ShardTier}. On the leader, a fetch below the
 * local start offset takes these steps:
 *
 * <ol>
 *   <li>{@code ShardReads.attempt} calls {@code ShardTier.read}, which {@code BucketTier} passes to
 *       {@code ShardRemoteReads}. That class sends the offset and the pointer to {@code
 *       LogAddresses.LOG_READ_REMOTE}.
 *   <li>In {@code RemoteReadsVerticle}, on the control loop, {@code RemoteReads.read} answers at
 *       once from its {@code ChunkCache}, which is in memory. If the chunk is there, the response
 *       gets its records.
 *   <li>If the chunk is missing, the fetch waits in {@code ShardTier.await}, which leads to {@code
 *       RemoteReads.await}.
 *   <li>Worker threads get the manifest, the meta and the chunk from {@code S3Bucket}, in this
 *       order. Each becomes a {@code Download} in the cache.
 *   <li>The fetch repeats step 1. If its wait has expired first, the download continues for the
 *       next fetch.
 * </ol>
 *
 * <h2>When local retention waits</h2>
 *
 * <p>A log can lack the producer snapshot that lists the open transactions at its first segment.
 * That is usual for segments from before the topic was tiered, and possible after a crash. Such
 * segments stay until the markers of their transactions are uploaded, also on a full disk. The
 * topic's retention and the deletion of records still remove them.
 *
 * <p>Once such a log has removed uploaded segments, its local retention pauses while the last meta
 * lists an open transaction that began before the first segment. If an earlier leader has lost that
 * transaction's marker, the pause doesn't end. Reassign the replica then, to free its disk.
 *
 * <p>If a segment has timestamps in the future, {@code local.retention.ms} counts from its last
 * write or from the broker's restart.
 *
 * <h2>When a new leader needs the last meta</h2>
 *
 * <ul>
 *   <li>Its log ends before the uploads do, or has an open transaction that may have records in the
 *       bucket. If the meta is lost, the partition is unavailable.
 *   <li>Its election was unclean, and its log has removed uploaded segments but lacks the producer
 *       snapshot. The leader waits for the bucket, and writes the markers that it has lost for
 *       transactions with records there. If the meta is lost or the log is unreadable, the leader
 *       warns and serves. A marker that it doesn't write again leaves an orphaned transaction.
 * </ul>
 *
 * <h2>Lost objects</h2>
 *
 * <p>A leader compares its partition with the bucket's listing when it is elected, every hour, and
 * after a failed read. Uploads go on after a lost piece. A lost manifest is rebuilt from the metas
 * and the leader's log, without the uploads of a copy of the cluster. If offsets are missing in
 * both, uploads and reads from the bucket wait.
 *
 * <p>A replica also checks the objects before it gives up its whole log: when it is reassigned, or
 * has fallen behind the records on the leader's disk.
 */
package io.gofka.log.tier;
