/**
 * Commands about a running cluster: {@code cluster}, {@code brokers}, {@code cluster balance} and
 * {@code cluster elect-leaders}. {@link io.gofka.cli.cluster.GoalRunner} shows and runs the plans
 * of {@code io.gofka.tools.balance}.
 */
package io.gofka.cli.cluster;
