/**
 * The delivery of records to share groups (KIP-932). Who is a member, and which partitions it
 * fetches from, is decided in {@code io.gofka.coordinator.group.share}.
 *
 * <p>The leader of a partition knows for each share group which records are available, locked for a
 * member, or done: {@code partition}. What a new leader has to know of that is kept by the share
 * coordinator, in {@code __share_group_state}: {@code state}. {@code session} has the share
 * sessions of a broker, and {@code deadletter} writes the records that a group gives up to its
 * dead-letter topic.
 *
 * <p>A member that joins during a change of its group's offsets gets the partitions when the change
 * is done. One group can have offsets in about 240,000 partitions, or in about 10,000 topics with
 * names of 20 characters. Further topics are not assigned.
 */
package io.gofka.coordinator.share;
