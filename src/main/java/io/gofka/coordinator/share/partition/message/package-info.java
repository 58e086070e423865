/** The requests to the leaders of share partitions; {@code ShareAddresses} says where they go. */
package io.gofka.coordinator.share.partition.message;
