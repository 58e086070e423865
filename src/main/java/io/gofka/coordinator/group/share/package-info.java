/**
 * Share groups (KIP-932) in the group coordinator: their members, and which of their partitions
 * have state at the share coordinator. The delivery of records is in {@code
 * io.gofka.coordinator.share}.
 *
 * <p>Members, epochs and assignments follow {@code group.epoch}, but nothing is revoked, because
 * several members may read one partition. A partition is assigned only while it is initialized:
 * {@code StatePartitions} is what a group knows about that, and {@code StateChanges} initializes
 * and deletes state. {@code OffsetChanges} and {@code OffsetRead} answer administrators.
 */
package io.gofka.coordinator.group.share;
