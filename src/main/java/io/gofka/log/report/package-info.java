/**
 * How a broker finds out what its replicas have lost, so that no such replica is elected in place
 * of a whole replica.
 *
 * <p>A running shard keeps a {@link RunFile} in each log directory. At the next start, {@link
 * StartCheck} compares the logs with these files. The shard reports the losses to the active
 * controller, and then renews the files. Only then does it follow leaders, and the broker gets
 * unfenced. So a crash in between repeats the check.
 *
 * <p>A broker that stops sends a {@link StopReport} with the ends of its logs.
 *
 * <p>{@code metadata/election} describes the elections. A single node has none of this: its files
 * tell only a {@link LastRun} whether the machine has restarted.
 */
package io.gofka.log.report;
