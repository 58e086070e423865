/**
 * Consumer groups (KIP-848), on {@code io.gofka.coordinator.group.epoch}. {@link
 * io.gofka.coordinator.group.consumer.ConsumerGroups} handles the requests, {@code ConsumerGroup}
 * is one group, and {@code TopicPatterns} finds the topics of subscriptions by regular expression.
 */
package io.gofka.coordinator.group.consumer;
