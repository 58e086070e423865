/**
 * Measures Gofka against Apache Kafka on one machine, alternating in one run; {@code
 * bench/compare.sh} starts it.
 *
 * <p>{@code Benchmark} has the names. A {@code Round} measures one kind of broker, {@code
 * Comparison} runs it for each kind, and {@code Table} has the medians. {@code Report} prints the
 * tables of many benchmarks. {@code Launch} starts Gofka's nodes as users do, never with the tests'
 * archive of classes. The classes named {@code Bare…} measure limits: the same bytes without
 * Kafka's protocol.
 */
package io.gofka.bench;
