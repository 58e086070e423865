/**
 * The mixed load of {@code bench/compare.sh tenfold-shards} and {@code tenfold-everything}.
 *
 * <p>{@link io.gofka.bench.mixed.MixedLoad} repeats kinds of {@code Work} side by side. In each
 * turn, a {@code NumberedWriter} writes with Kafka's producer, and a {@code Reader} has to get the
 * records. The writer repeats a record until it is acknowledged, so a count for each partition is
 * the whole model. A turn begins when the previous turn is checked, so a slow machine only lowers
 * the rate.
 *
 * <p>{@link io.gofka.bench.mixed.FullDeployment} has the processes with all features switched on.
 */
package io.gofka.bench.mixed;
