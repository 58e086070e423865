/**
 * Plans which brokers should have and lead which partitions, so that the load is even. Pure: {@link
 * io.gofka.cli.balance.BalancePlanner} creates a plan; {@code io.gofka.cli.cluster} executes it.
 */
package io.gofka.cli.balance;
