/**
 * Notices a disk that hangs or crawls. Such a disk reports no error, and the threads that use it
 * may be blocked, so a probe on a thread of its own writes and syncs a small file. A single file
 * can hang too, so the running writes and syncs are sampled each second.
 *
 * <p>{@link DiskWatch} judges the probes of one directory, and {@link DiskWatchVerticle} runs them.
 * The result, {@link DiskStates}, goes into heartbeats, metrics, health checks, events and the
 * node's description. The active controller decides whether leaders move.
 *
 * <h2>Rules</h2>
 *
 * <ul>
 *   <li>The probe is one byte in the file {@code .probe}, in each log directory and in the data
 *       directory. A sync gets an extra second for each 4 MiB before it counts as hung.
 *   <li>A sync of 15 s counts as hung only if an append has waited 10 s for a disk of the node, or
 *       if the node is only a controller. Otherwise the disk crawls, until the sync has taken two
 *       minutes.
 *   <li>At most one broker a minute is fenced. A broker whose disk only crawls returns early if a
 *       partition needs it.
 *   <li>The fenced broker disconnects the clients that wait for its disk.
 *   <li>A follower with a working disk that lags behind a stalled leader stays in the ISR, so that
 *       it can take over: while the leader's disk hangs, for 80 s if it crawls, and for 20 s if it
 *       is only slow.
 *   <li>If the active controller's data directory stalls, another controller takes over, once the
 *       other controllers have committed a change quickly.
 *   <li>While a disk blocks the log shards, {@code /metrics} leaves their series out.
 * </ul>
 */
package io.gofka.platform.disk.watch;
