/**
 * The graph of an application. {@link io.gofka.streams.topology.Description} and the streams and
 * tables that come from it check each call and add {@link io.gofka.streams.topology.Node}s. A
 * {@link io.gofka.streams.topology.Topology} is the finished graph, cut into subtopologies at its
 * repartition topics; a {@link io.gofka.streams.topology.Layout} adds the numbers of partitions.
 *
 * <p>{@link io.gofka.streams.topology.Graph} is the same without functions, as it is shown and
 * stored. {@link io.gofka.streams.topology.Upgrades} says which version may follow which.
 */
package io.gofka.streams.topology;
