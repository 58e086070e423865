/**
 * Mirrors: copies of another Kafka cluster's topics with the same offsets, timestamps and
 * transaction markers. Every request to the source goes through Gofka's client, and none writes.
 * {@link io.gofka.mirror.SourceClients} makes these clients, with the logins of {@code login}.
 *
 * <p>In {@code copy}, each partition's leader fetches the source's batches and appends them. {@code
 * plan} compares the topics, settings and group offsets of both clusters. {@code verify} compares
 * their records. {@code status} has what users are told about all this, and {@code api} has the
 * request handlers.
 *
 * <p>Every broker has a {@link io.gofka.mirror.MirrorsVerticle}. With the first mirror it starts
 * {@code RunningMirrors}, which keeps {@link io.gofka.mirror.MirrorLinks} to both clusters, a
 * fetcher and a {@code MirrorManager} for each. The manager works only on the active broker with
 * the lowest id. In each {@code MirrorRound}, it reads both clusters, and {@code PlanSteps} carries
 * out the plan, with a client from {@code OwnCluster}. {@code PromotionChecks} runs further rounds
 * while a user waits to promote topics.
 */
package io.gofka.mirror;
