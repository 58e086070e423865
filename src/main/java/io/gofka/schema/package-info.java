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
 */
package io.gofka.schema;
