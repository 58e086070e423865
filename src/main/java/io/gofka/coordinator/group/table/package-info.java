/**
 * What all kinds of groups have in common: the interface {@link
 * io.gofka.coordinator.group.table.Group}, its records and timers, and the {@link
 * io.gofka.coordinator.group.table.GroupTable} that holds the groups of one partition of {@code
 * __consumer_offsets}.
 */
package io.gofka.coordinator.group.table;
