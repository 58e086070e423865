/**
 * The stories of rebalances, for groups of every type: what caused one, who was waited for, how
 * long it took and what moved; and the subscribed partitions that no member owns.
 *
 * <p>A group reports causes and the end of a rebalance to {@link
 * io.gofka.coordinator.group.story.Stories}, which reads the rest through {@link
 * io.gofka.coordinator.group.story.Observed}. Finished stories are kept in the broker's {@link
 * io.gofka.coordinator.group.story.StoryStore}, in memory only: they never influence what a group
 * does, and a new coordinator begins without them.
 */
package io.gofka.coordinator.group.story;
