/**
 * Every command and every route of {@code gofka dashboard} on several releases of Apache Kafka, as
 * a super user and as a plain consumer.
 *
 * <p>{@link io.gofka.system.matrix.MatrixCluster} lists what the clusters contain. The files in
 * this package's resource folder have the expected answers, as {@link io.gofka.system.Step}s. A
 * command or route without a step there takes part with its step of {@code BadDayIT}. It must then
 * answer as Gofka does, or name what it lacks.
 */
package io.gofka.system.matrix;
