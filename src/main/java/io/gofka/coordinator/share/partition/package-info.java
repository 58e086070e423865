/**
 * What the leader of a partition does for share groups (KIP-932): it locks records for members,
 * counts their deliveries, and takes acknowledgements. A share partition is one partition as one
 * group sees it.
 *
 * <p>{@code SharePartition} is the core, and has the states of a record; {@code Runs} holds them,
 * and {@code Acquisition} chooses the records for a member.
 *
 * <p>{@link io.gofka.coordinator.share.partition.SharePartitionsVerticle} has a {@code
 * ShareGroupShell} for each group, and that a {@code SharePartitionShell} for each partition. An
 * {@code AcquireShell} is one fetch: it waits for its turn, reads the log, reserves records, has
 * their raised delivery counts written by {@code StateWritesShell}, and only then answers. That
 * write also fences a leader that has been replaced.
 *
 * <p>{@code message} has the requests.
 */
package io.gofka.coordinator.share.partition;
