/**
 * The online change of a group between the classic and the consumer protocol (KIP-848).
 *
 * <p>{@code Upgrade} converts a classic group when the first member of the consumer protocol joins.
 * {@code ClassicMembers} serves the members of the classic protocol in a consumer group. {@code
 * Downgrade} converts it back when only these are left. All classes are confined to the
 * coordinator's thread, without I/O or clock.
 *
 * <p>A downgrade rebalances once. With {@code group.consumer.migration.policy=upgrade}, the broker
 * goes on assigning for the classic members instead. With {@code disabled}, a classic member can't
 * join a consumer group, and gets {@code INCONSISTENT_GROUP_PROTOCOL}. A refused upgrade leaves the
 * group unchanged.
 */
package io.gofka.coordinator.group.migration;
