/**
 * Notices a disk that hangs or crawls. Such a disk reports no error, and the threads that use it
 * may be blocked, so a probe on a thread of its own writes and syncs a small file. A single file
 * can hang too, so the running writes and syncs are sampled each second.
 *
 * <p>{@link DiskWatch} judges the probes of one directory, and {@link DiskWatchVerticle} runs them.
 * The result, {@link DiskStates}, goes into heartbeats, metrics, health checks, events and the
 * node's description. The active controller decides whether leaders move.
 */
package io.gofka.platform.disk.watch;
