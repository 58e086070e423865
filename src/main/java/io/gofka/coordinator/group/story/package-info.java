/**
 * The stories of rebalances, for groups of every type: what caused one, who was waited for, how
 * long it took and what moved; and the subscribed partitions that no member owns.
 *
 * <p>A group reports causes and the end of a rebalance to {@link
 * io.gofka.coordinator.group.story.Stories}, which reads the rest through {@link
 * io.gofka.coordinator.group.story.Observed}. Finished stories are kept in the broker's {@link
 * io.gofka.coordinator.group.story.StoryStore}, in memory only: they never influence what a group
 * does, and a new coordinator begins without them.
 *
 * <p>The store has the last 20 rebalances of a group, and at most 32 MB for all groups. An entry
 * lists 8 causes and 16 moves. A cooperative rebalance of a classic group is two entries: the first
 * revokes, the second assigns. What moved is unknown in classic groups whose members are not
 * consumers, such as Kafka Connect workers. A member is named by its client id and the end of its
 * member id. Reading the history needs Describe.
 */
package io.gofka.coordinator.group.story;
