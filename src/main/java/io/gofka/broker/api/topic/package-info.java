/**
 * Handlers for topics and partitions: Metadata, creating and deleting topics, moving partitions,
 * elections, log directories.
 */
package io.gofka.broker.api.topic;
