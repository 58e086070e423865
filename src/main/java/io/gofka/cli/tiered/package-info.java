/**
 * {@code gofka tiered}. {@link TierReport} joins and prints the brokers' answers, with the sums and
 * notes of the dashboard's {@code TieredTopic}. Only brokers reach the bucket, so the commands need
 * no keys.
 */
package io.gofka.cli.tiered;
