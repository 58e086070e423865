package io.gofka.node;

import io.gofka.common.Clock;
import io.gofka.log.message.LogShards;
import io.gofka.node.config.NodeConfig;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.security.audit.AuditLog;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.UUID;

/**
 * What the parts of a node share.
 *
 * @param clock as in {@link Machine}
 * @param incarnationId of this start
 * @param shards how partitions are distributed
 * @param permissions has the authorizer, for all ways into the node
 * @param broken completed with the reason when the node has failed and must be stopped
 */
record NodeContext(
    NodeConfig config,
    Clock clock,
    UUID incarnationId,
    Vertx vertx,
    Bus bus,
    Stages stages,
    LogShards shards,
    NodePermissions permissions,
    AuditLog audit,
    Promise<String> broken) {}
