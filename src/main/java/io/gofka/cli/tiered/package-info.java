/**
 * {@code gofka tiered}. {@link TierReport} joins and prints the brokers' answers. Only brokers
 * reach the bucket, so the commands need no keys.
 */
package io.gofka.cli.tiered;
