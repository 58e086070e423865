/**
 * Streams groups (KIP-1071): the coordinator assigns the tasks of a Kafka Streams application.
 *
 * <p>{@link StreamsGroups} takes the requests. {@link StreamsGroup} adds to {@code group.epoch}
 * what is special here: the topology, standby tasks, statuses, and the endpoints for interactive
 * queries. {@link StreamsRecordFormat} reads and writes Kafka's records. The internal topics are
 * created in {@code io.gofka.broker.api.streams}, in the name of the client.
 *
 * <p>{@code topology} works out tasks and internal topics, {@code assign} who runs which task.
 */
package io.gofka.coordinator.group.streams;
