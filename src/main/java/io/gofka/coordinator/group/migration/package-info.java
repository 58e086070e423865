/**
 * The online change of a group between the classic and the consumer protocol (KIP-848).
 *
 * <p>{@code Upgrade} converts a classic group when the first member of the consumer protocol joins.
 * {@code ClassicMembers} serves the members of the classic protocol in a consumer group. {@code
 * Downgrade} converts it back when only these are left. All classes are confined to the
 * coordinator's thread, without I/O or clock.
 */
package io.gofka.coordinator.group.migration;
