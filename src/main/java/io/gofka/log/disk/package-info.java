/**
 * What partition logs need from their disk beyond {@code io.gofka.platform.disk}: {@link LogFiles}
 * has the names of all files, {@link Stamp} protects the small files next to the segments. {@link
 * DiskPace} and {@link WriteBack} detect when the disk is too slow for writes on an event loop.
 * {@link SyncWaits} measures the syncs that appends wait for. {@link DiskTask} is work that has to
 * wait for the disk. {@link CaseSensitiveDisk} keeps partitions apart where the file system ignores
 * case.
 */
package io.gofka.log.disk;
