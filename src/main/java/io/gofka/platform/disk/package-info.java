/**
 * Disk access for everything that must survive a crash: partition logs, the metadata log, and the
 * node's own small files.
 *
 * <p>{@link io.gofka.platform.disk.Disk} is one directory, {@link io.gofka.platform.disk.DiskFile}
 * an open file in it; {@link io.gofka.platform.disk.Disks} has all directories of a node; {@link
 * io.gofka.platform.disk.FileDisk} is the implementation for the local file system. {@link
 * io.gofka.platform.disk.FileReserve} reserves space for the time when the disk is full.
 *
 * <p>On Windows, {@code FileWindowsDisk} lies over each {@code FileDisk}, so that open files can be
 * renamed, replaced and deleted there too.
 *
 * <p>{@code memory} has disks in memory, for clusters inside a test. {@code watch} notices a disk
 * that hangs or crawls.
 */
package io.gofka.platform.disk;
