/**
 * Chooses a partition's leader by the replicas' logs, when no replica of the ISR or ELR runs.
 *
 * <ol>
 *   <li>A broker that registers after an unclean stop moves to the last known ELR.
 *   <li>Before it is unfenced, the broker checks its replicas, and reports their losses ({@code
 *       log/report}).
 *   <li>While a partition has no leader, each replica reports its log. The active controller keeps
 *       these {@link LogReports} in memory.
 *   <li>With each report, {@link LogElection} elects a leader, or says for which brokers the
 *       partition waits.
 * </ol>
 *
 * <p>A broker that stops cleanly reports where its logs end, and the metadata keeps these {@link
 * io.gofka.metadata.image.LogEnds} until the broker registers again. An election doesn't wait for
 * such a broker if its replica is unlisted, and the winner has all of its records.
 *
 * <p>Terms:
 *
 * <ul>
 *   <li>The <em>last known ELR</em> has the replicas that an unclean restart has taken out of the
 *       ISR or the ELR.
 *   <li>A <em>listed</em> replica is in the ISR, the ELR or the last known ELR. It has received all
 *       committed records, but may have lost some since.
 *   <li>An <em>intact</em> replica is in the last known ELR, and its broker found no sign of a loss
 *       at its start. A kill leaves a replica intact. So does a power failure, unless the topic has
 *       {@code gofka.durability=os} or the journal is damaged.
 *   <li>A <em>branch</em> is the part of a log after the offset at which two logs first differ.
 *   <li>A <em>rival</em> has a branch that may be committed, and that the winner lacks.
 * </ul>
 *
 * <p>For each readable {@link InspectedLog}, {@code startOffset <= endOffset} and {@code
 * highWatermark <= endOffset}.
 */
package io.gofka.metadata.election;
