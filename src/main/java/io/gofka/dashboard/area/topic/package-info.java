/**
 * Topics: their list, partitions and settings; creating and deleting them. {@code TieredTopic} is
 * also what {@code gofka tiered} prints.
 */
package io.gofka.dashboard.area.topic;
