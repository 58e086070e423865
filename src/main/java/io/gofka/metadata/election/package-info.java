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
 */
package io.gofka.metadata.election;
