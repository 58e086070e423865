/**
 * Self-balancing: the cluster moves replicas by itself, in batches.
 *
 * <p>Every broker has a {@link io.gofka.balancing.BalancingVerticle}. While self-balancing is on,
 * the active broker with the lowest id runs a {@code BalancerShell}, which asks the pure {@link
 * io.gofka.balancing.Balancer} every second what to do. The balancer has three parts: {@code
 * ClusterWatch} says whether moves may start, {@code NextBatch} chooses them with the planner of
 * {@code tools/balance}, and {@code BatchReview} decides which running moves must end.
 *
 * <p>Each decision is one {@link io.gofka.metadata.command.Commands#BALANCE_STEP}, which the
 * controller refuses if the metadata has changed in between. What a successor must know is in the
 * {@link io.gofka.metadata.image.BalancingImage}. Times are not stored, so a successor waits anew.
 */
package io.gofka.balancing;
