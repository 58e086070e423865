/**
 * Streams groups (KIP-1071): the coordinator assigns the tasks of a Kafka Streams application.
 *
 * <p>{@link StreamsGroups} takes the requests. {@link StreamsGroup} adds to {@code group.epoch}
 * what is special here: the topology, standby tasks, statuses, and the endpoints for interactive
 * queries. {@link StreamsRecordFormat} reads and writes Kafka's records. The internal topics are
 * created in {@code io.gofka.broker.api.streams}, in the name of the client.
 *
 * <p>{@code topology} works out tasks and internal topics, {@code assign} who runs which task.
 *
 * <h2>Limits</h2>
 *
 * <ul>
 *   <li>A topology may have 1,000 subtopologies, 20,000 topics and topic settings of 768 KiB
 *       together, and 100,000 tasks.
 *   <li>The coordinator keeps the description of a topology (KIP-1331) with up to about 10,000
 *       processors, in memory only. After the coordinator restarts or moves, the description is
 *       missing until a member sends it again.
 *   <li>A member with an older topology epoch than the group's creates no topics, and gets neither
 *       topic names nor endpoints.
 * </ul>
 */
package io.gofka.coordinator.group.streams;
