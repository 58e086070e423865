/**
 * Why a group lags, and how it gets past a record. Needs only what every Kafka tells: committed
 * offsets, high watermarks and assignments.
 *
 * <ol>
 *   <li>The dashboard or the command gives a {@link io.gofka.tools.lag.LagWatch} a {@link
 *       io.gofka.tools.lag.GroupSample} every second.
 *   <li>Where an offset stands still, {@link io.gofka.tools.lag.LagAdmin} reads what the log has
 *       there: a record, only markers and gaps, or an open transaction.
 *   <li>{@code LagRule} turns both into a {@link io.gofka.tools.lag.LagCause}.
 * </ol>
 *
 * <p>{@code RecordSkips} plans the offset reset that skips a record.
 */
package io.gofka.tools.lag;
