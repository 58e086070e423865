/**
 * What nodes tell {@code gofka doctor} about themselves, by the API DescribeNodes.
 *
 * <p>{@code OwnDescription} describes this node. On the broker that gets the request, {@code
 * NodeSurvey} asks all other nodes, over the connections of the dashboards. Secrets never leave
 * their node.
 */
package io.gofka.node.description;
