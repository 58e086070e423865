/**
 * Schemas and their registries, as node, dashboard, command line and client share them. Not public
 * API. {@link io.gofka.schema.Registry} is what any registry can do: that of this node, and one
 * that is reached over HTTP.
 *
 * <ul>
 *   <li>{@code language}: what Avro, Protobuf and JSON Schema have in common.
 *   <li>{@code avro}: Avro.
 *   <li>{@code json}: JSON Schema.
 *   <li>{@code protobuf}: Protobuf.
 *   <li>{@code rest}: client and server of the REST API.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <ul>
 *   <li>A schema's text has at most 900,000 bytes, and 4 MiB with all that it refers to. It has at
 *       most 200 references, direct and indirect.
 *   <li>A schema, a record or a request has at most 100 levels. A subject has at most 1,000
 *       characters.
 *   <li>A record has at most 32 MiB as JSON. A Protobuf record takes at most 64 MiB of memory,
 *       which is about 250,000 messages.
 *   <li>A Protobuf file has at most 2,000 declarations at its top level, 512 characters in a full
 *       name, and 1,000 reserved ranges in a type.
 *   <li>A request's body has at most 4 MiB and 30 s. With about 1,000 requests or 32 MiB under way,
 *       a node answers 503. An answer of another registry may have 64 MiB and take 30 s.
 *   <li>A change that the registry can't judge within its limit of work is incompatible.
 * </ul>
 *
 * <h2>The topic</h2>
 *
 * <p>The first change creates {@code _schemas}, with one partition and the replication settings of
 * {@code transaction.state.log.*}. Each write is fsynced. A change needs the topic's leader, and a
 * new id also the controller. A deleted id is not reused, even if the topic is deleted; so after
 * that, import only the original schemas under their ids.
 */
package io.gofka.schema;
