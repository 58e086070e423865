/**
 * The requests to the group coordinator that classic groups and offsets need, and those that are
 * the same for all kinds of groups, with their answers. {@code GroupAddresses} has their addresses.
 */
package io.gofka.coordinator.group.message;
