/**
 * The APIs of streams groups (KIP-1071). The coordinator is in {@code
 * io.gofka.coordinator.group.streams}.
 *
 * <p>{@link HeartbeatRequests} checks and translates a heartbeat. When the coordinator answers that
 * internal topics are missing, {@link InternalTopicCreation} creates them.
 */
package io.gofka.broker.api.streams;
