/**
 * The assignors of consumer groups and share groups: functions without state.
 *
 * <p>The assignors of consumer groups give as many partitions as possible to a member in the rack
 * of one of their replicas. They move partitions for this, but give up neither balance nor
 * co-partitioning. Where subscriptions differ, racks decide which partitions of their topics
 * members get, not how many.
 *
 * <p>In a share group with more partitions than members, each partition has one member. With more
 * members, each member has one partition, and the partitions have equally many members. A change
 * moves only as many partitions as the balance requires.
 */
package io.gofka.coordinator.group.assign;
