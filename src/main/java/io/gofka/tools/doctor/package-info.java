/**
 * The checks of {@code gofka doctor} and of the dashboard's page Doctor. They change nothing in a
 * cluster. Each {@link io.gofka.tools.doctor.Check} gives one or more {@link
 * io.gofka.tools.doctor.Finding}s.
 *
 * <ul>
 *   <li>{@code connection} follows a client's way into any Kafka cluster, and stops at the first
 *       failure.
 *   <li>{@code cluster} reads facts about the cluster, and judges them.
 *   <li>{@code bundle} writes the archive for a bug report.
 * </ul>
 */
package io.gofka.tools.doctor;
