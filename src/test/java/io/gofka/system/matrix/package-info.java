/**
 * Every command and every route of {@code gofka dashboard} on several releases of Apache Kafka, as
 * a super user and as a plain consumer.
 *
 * <p>{@link io.gofka.system.matrix.MatrixCluster} lists what the clusters contain. The files in
 * this package's resource folder have the expected answers, as {@link io.gofka.system.Step}s. A
 * command or route without a step there takes part with its step of {@code BadDayIT}. It must then
 * answer as Gofka does, or name what it lacks.
 *
 * <p>A failure lists all wrong answers of a release. Each cell writes all its answers to a file
 * {@code answers.txt} below {@code target/it}. These options repeat a part of the matrix:
 *
 * <ul>
 *   <li>{@code -Dgofka.matrix.cells='2.1|4.4 admin'} is a regular expression for cells.
 *   <li>{@code -Dgofka.matrix.steps='gofka export|CLICK'} is a regular expression for steps. The
 *       whole paragraph of such a step runs.
 *   <li>{@code -Dgofka.matrix.seconds=10} shortens the wait for a repeated step.
 * </ul>
 */
package io.gofka.system.matrix;
