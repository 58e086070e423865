/**
 * What requests cost, and how long clients wait for it.
 *
 * <p>{@link io.gofka.platform.quota.QuotaRules} finds the quota that applies to a client, and
 * {@link io.gofka.platform.quota.ClientQuotas} adds up what clients use. Each connection reports
 * the cost of every answered request to it, and reads no further requests for as long as it says.
 * {@link io.gofka.platform.quota.SampledRate} and {@link io.gofka.platform.quota.MutationCredit}
 * compute the throttle times.
 *
 * <h2>Rules</h2>
 *
 * <p>The first quota that is set applies: the user's with the client id, with the default client
 * id, and alone; the default user's in the same three forms; the client id's; the default client
 * id's. Clients share a quota if they have the same user, client id or both, whichever the quota is
 * set for. Rates are measured over {@code quota.window.num} samples of {@code
 * quota.window.size.seconds}.
 *
 * <ul>
 *   <li>Above a byte rate, the response has a throttle time, and the connection is not read for
 *       that time. A Fetch response is then empty. {@code request_percentage} throttles for at most
 *       one sample.
 *   <li>Above {@code controller_mutation_rate}, a request gets {@code THROTTLING_QUOTA_EXCEEDED}.
 *       Requests of older clients are executed, and their connection waits.
 *   <li>Above {@code connection_creation_rate}, a connection is closed after at most one sample.
 *       Above the setting {@code max.connection.creation.rate}, connections wait; with several
 *       listeners, not at {@code inter.broker.listener.name}.
 * </ul>
 *
 * <h2>Differences from Kafka</h2>
 *
 * <ul>
 *   <li>{@code controller_mutation_rate} is counted on the node that receives the request, not once
 *       for the cluster.
 *   <li>{@code request_percentage} counts the time in which a handler occupies the connection's
 *       event loop, without the work of log shards on other loops, of coordinators and of TLS.
 *   <li>An {@code ip} is an address, not a host name. {@code max.connection.creation.rate} can't be
 *       set for a single listener.
 *   <li>A record batch that is larger than a consumer's quota for a whole window is delivered, and
 *       the consumer waits afterwards.
 *   <li>A connection is not muted for more than ten minutes at a time.
 *   <li>A node measures 20,000 rates at most. Further clients share one rate for each quota that is
 *       set.
 * </ul>
 */
package io.gofka.platform.quota;
