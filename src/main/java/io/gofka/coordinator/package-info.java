/**
 * The coordinators, which keep their state in internal topics. They ask each other over the bus.
 *
 * <ul>
 *   <li>{@code runtime}: what they share: it loads a partition, appends decisions, and answers when
 *       they are committed.
 *   <li>{@code group}: groups of all kinds, and committed offsets.
 *   <li>{@code transaction}: transactions, and the way of their markers to the partitions.
 *   <li>{@code share}: the delivery of records to share groups, and its state.
 *   <li>{@code schema}: the schema registry.
 * </ul>
 */
package io.gofka.coordinator;
