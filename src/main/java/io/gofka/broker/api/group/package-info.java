/**
 * Handlers for consumer groups and committed offsets. They check and translate; the group
 * coordinator decides ({@link io.gofka.coordinator.group}).
 */
package io.gofka.broker.api.group;
