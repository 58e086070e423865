/**
 * The group coordinator: groups of all kinds, and their committed offsets.
 *
 * <p>Read {@code GroupCoordinator} first. There is one for each partition of {@code
 * __consumer_offsets}; {@link io.gofka.coordinator.group.GroupCoordinatorVerticle} lists the
 * requests and passes them to the one of the group's partition. Its groups are in a {@code
 * GroupTable}, behind the interface {@code Group}; the folders {@code classic}, {@code consumer},
 * {@code share} and {@code streams} have the four kinds. Offsets are in {@code GroupOffsets};
 * {@code OffsetCommits} writes them, also within transactions, and {@code Deletions} removes them,
 * on request or when {@code OffsetExpiry} says so. Loading, writing and waiting for the log are
 * done by {@code io.gofka.coordinator.runtime}.
 *
 * <p>{@code message} has the requests, {@code table} what all kinds have in common, and {@code
 * epoch} what the three newer kinds share: epochs, sessions, the way of a member to its target
 * assignment. {@code assign} has the assignors, {@code migration} the change between the classic
 * and the consumer protocol, and {@code story} the cause and duration of rebalances.
 *
 * <p>A coordinator that can't reach the controllers may have been replaced. So it returns offsets
 * only after the other brokers confirm that it is still the coordinator. That doesn't cover a
 * reassignment of its partition of which it hasn't learnt.
 *
 * <p>A jump of the wall clock by up to an hour affects no session or rebalance.
 */
package io.gofka.coordinator.group;
