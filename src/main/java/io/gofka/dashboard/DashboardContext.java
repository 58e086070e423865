package io.gofka.dashboard;

import io.gofka.client.Gofka;
import io.gofka.client.connection.Relay;
import io.gofka.dashboard.area.connect.ConnectShell;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.area.node.OnPurpose;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.log.message.LogShards;
import io.gofka.platform.bus.Bus;
import io.gofka.schema.Registry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Function;

/**
 * What the areas may use.
 *
 * @param bus to the parts of this node
 * @param shards the log shards of this node
 * @param cluster what this node knows of the cluster
 * @param lags how far the groups are behind; shared, because it remembers what it has seen
 * @param client a client of the cluster that acts as the caller, connected on first use. Fails
 *     while no broker is known
 * @param relay for further clients that act as the caller; empty without a login
 * @param registry the schema registry as the caller may use it: it checks the rights for each
 *     subject, writes the audit log, and completes on the loop of the HTTP server. For {@link
 *     Caller#ANYBODY}, it reads everything
 * @param logins whether a login is needed, and what users may do
 * @param onPurpose what is being done to the nodes of a cluster on purpose
 * @param connect the workers of Kafka Connect
 */
public record DashboardContext(
    Vertx vertx,
    Bus bus,
    LogShards shards,
    Cluster cluster,
    GroupLags lags,
    Function<Caller, Future<Gofka>> client,
    Function<Caller, Optional<Relay>> relay,
    Function<Caller, Registry> registry,
    LoginsShell logins,
    Function<Cluster, OnPurpose> onPurpose,
    ConnectShell connect) {}
