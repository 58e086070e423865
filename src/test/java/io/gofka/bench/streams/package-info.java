/**
 * What {@code bench/compare.sh streams} runs: each {@link io.gofka.bench.streams.Workload} as a
 * program of Gofka Streams, of Kafka Streams, and as plain loops that tell the right results.
 */
package io.gofka.bench.streams;
