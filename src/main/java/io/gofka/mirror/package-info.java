/**
 * Mirrors: copies of another Kafka cluster's topics with the same offsets, timestamps and
 * transaction markers. Every request to the source goes through Gofka's client, and none writes.
 * {@link io.gofka.mirror.SourceClients} makes these clients, with the logins of {@code login}.
 *
 * <p>In {@code copy}, each partition's leader fetches the source's batches and appends them. {@code
 * plan} compares the topics, settings, group offsets and start offsets of both clusters. {@code
 * verify} compares their records. {@code status} has what users are told about all this, and {@code
 * api} has the request handlers.
 *
 * <p>Every broker has a {@link io.gofka.mirror.MirrorsVerticle}. With the first mirror it starts
 * {@code RunningMirrors}, which keeps {@link io.gofka.mirror.MirrorLinks} to both clusters, a
 * fetcher and a {@code MirrorManager} for each. The manager works only on the active broker with
 * the lowest id. In each {@code MirrorRound}, it reads both clusters, and {@code PlanSteps} carries
 * out the plan, with a client from {@code OwnCluster}. {@code PromotionChecks} runs further rounds
 * while a user waits to promote topics.
 *
 * <h2>One mirrored batch</h2>
 *
 * <ol>
 *   <li>{@code MirrorFetcher.proceed} asks {@code MirroredPartition.next} for a step, and gets a
 *       {@code CopyStep.Fetch}. {@code SourceSteps} sends the fetch to the source with Gofka's
 *       client, through {@code ClientSourceLogs}.
 *   <li>{@code MirroredPartition.onFetched} checks that the batches continue the local log. Its
 *       next step is a {@code CopyStep.Append}.
 *   <li>{@code LocalSteps} sends the batches to the shard in {@code AppendMirrored}, at {@code
 *       LogAddresses.LOG_APPEND_MIRRORED}.
 *   <li>{@code ShardMirrors} passes them to {@code ShardAppends}. {@code AppendChecks} gives them
 *       the local leader epoch, and {@code PartitionLog.beginWithOffsets} keeps their offsets.
 *   <li>The batches are then written and replicated like a producer's batches with {@code
 *       acks=all}.
 * </ol>
 *
 * <p>{@code TopicWriters} tells a shard who may write to a partition: clients, the mirror, the
 * promotion, or nobody. The shard checks that when an append arrives, and again before the write.
 *
 * <h2>Rules</h2>
 *
 * <ul>
 *   <li>The source's quotas see the client id {@code gofka-mirror-NAME}.
 *   <li>Topics get the source's defaults for retention, cleanup, timestamps and message size. They
 *       get its {@code min.insync.replicas}, {@code unclean.leader.election.enable} and {@code
 *       gofka.durability} where these are stricter than this cluster's defaults, and the topic has
 *       no value here. Not copied are {@code gofka.remote.upload.ms} and the throttled replicas.
 *       All settings of a stopped topic can be changed.
 *   <li>After the first promotion, an ACL follows the source only if it covers a mirrored topic and
 *       no promoted topic.
 *   <li>After its wait, a promotion lets each replica fsync its log. A replica that is down delays
 *       that until it leaves the ISR, or, below {@code min.insync.replicas}, until it is back. From
 *       this step on, the promotion continues even if the command is interrupted.
 *   <li>The command then checks the source again. If the source has new records ({@code
 *       SOURCE_CHANGED}) or can't be read, the exit code is 1, although the topics are promoted.
 *   <li>Promoted topics refuse producer ids from Apache Kafka, and ids that this cluster gave
 *       before its first mirror.
 * </ul>
 */
package io.gofka.mirror;
