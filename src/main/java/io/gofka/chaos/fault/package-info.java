/**
 * Faults made on purpose inside this node, for trying how a cluster recovers. Exists only with
 * {@code chaos.enabled}.
 *
 * <p>{@link io.gofka.chaos.fault.FaultVerticle} keeps the list of faults and ends each when its
 * time is over, whoever has ordered it. It announces {@link io.gofka.common.NodeFaults}; the parts
 * that a fault concerns listen: the broker's heartbeats and metadata, the controller's log, and the
 * connections to other nodes. Disks ask {@link io.gofka.platform.disk.DiskFaults} before each
 * write. Killing and pausing processes is not done here: a node can't do that to itself and come
 * back.
 *
 * <p>A damaged record is not in the list, because only its repair ends it. A node damages a record
 * only if a demo has started its process.
 */
package io.gofka.chaos.fault;
