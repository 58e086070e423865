/**
 * Kafka's APIs: one handler for each API key.
 *
 * <p>{@link BrokerApis} and {@link ControllerApis} list which handler answers which key;
 * ApiVersions is made from the same list. A handler's javadoc begins with its key, its versions and
 * what each version added. {@link RequestContext} says who asks and in which version, {@link
 * ShardRequests} sends a request's partitions to the log shards, {@link ApiHandler} is what to
 * implement for a new API. {@link TopicTraffic} counts what is produced and fetched.
 *
 * <p>A handler asks with {@link BrokerContext#may} whether the client may do what it wants, before
 * it looks anything up; to filter a list, it uses {@link BrokerContext#mayQuietly}. What each API
 * asks, and what a client gets that is refused, stands in {@code authorization.yaml} beside the
 * tests.
 *
 * <p><b>To add an API:</b>
 *
 * <ol>
 *   <li>Write an {@link ApiHandler} in the folder that fits ({@code data}, {@code group}, {@code
 *       topic}, {@code transaction}, {@code share}, {@code streams}, {@code user}, {@code acl},
 *       {@code quota}, {@code telemetry}, {@code scrub} or {@code cluster}). The request and
 *       response classes are generated already. {@code ListPartitionReassignmentsHandler} is a
 *       small example that answers from the metadata, {@code CreatePartitionsHandler} one that asks
 *       the active controller. An API that only checks a permission on the cluster before that is
 *       one more method of {@link ForwardingHandler}.
 *   <li>Register it in {@link BrokerApis} or {@code RareApis}, or in {@link ControllerApis} if a
 *       controller's own listener offers it, too.
 *   <li>If it changes the cluster, add it to {@code AdminRequests} in {@code audit}.
 *   <li>Add it to {@code authorization.yaml}, and to the table in {@code docs/protocol.md}, which
 *       {@code ProtocolPageTest} writes with {@code -Dgofka.rewrite=true}.
 * </ol>
 */
package io.gofka.broker.api;
