/**
 * Mirrors: copies of another Kafka cluster's topics with the same offsets, timestamps and
 * transaction markers. Every request to the source goes through Gofka's client, and none writes.
 *
 * <p>In {@code copy}, each partition's leader fetches the source's batches and appends them. {@code
 * plan} compares the topics, settings and group offsets of both clusters. {@code verify} compares
 * their records.
 */
package io.gofka.mirror;
