package io.gofka.log.report;

import io.gofka.protocol.message.ReportReplicasCommand.ReplicaLogReport;
import java.util.List;

/**
 * A shard's logs will not change again in this process.
 *
 * @param shardCount the number of this broker's shards
 * @param logs each with only its last leader epoch; without the logs that end at offset 0
 */
public record ShardStopped(int shardCount, List<ReplicaLogReport> logs) {}
