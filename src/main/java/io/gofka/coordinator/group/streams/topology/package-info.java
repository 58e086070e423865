/**
 * The topology of a Kafka Streams application, as its members send it to the coordinator.
 *
 * <p>{@link TopologyRules} refuses a {@link Topology} that can never work. {@link TopologyResolver}
 * compares it with the topics that exist; the {@link ResolvedTopology} says which tasks there are,
 * or what is in the way.
 */
package io.gofka.coordinator.group.streams.topology;
