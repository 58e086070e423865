/**
 * Confluent's REST API. {@link io.gofka.schema.rest.RemoteRegistry} is its client, which {@code
 * RegistryConnection} sends to one of the URLs of a {@link io.gofka.schema.rest.RegistryAddress}.
 * {@link io.gofka.schema.rest.RestApi} answers its requests from any registry. {@code Forms} has
 * the JSON of both.
 *
 * <h2>Registrations and formats</h2>
 *
 * <ul>
 *   <li>An Avro schema with its references written out, as in generated classes, matches the
 *       version that refers to them.
 *   <li>{@code "version": -1} adds a version unless the latest version has that schema. A
 *       registration with a {@code version} gets the property {@code confluent:version}.
 *   <li>A new version inherits {@code metadata} and {@code ruleSet} unless it has its own. A
 *       registration with only these fields adds them to the latest schema. Clients run the rules;
 *       the registry doesn't.
 *   <li>{@code format=serialized} gives a Protobuf schema as its descriptor in Base64. {@code
 *       format=resolved} gives an Avro schema with its references written out. Other formats give
 *       the stored text.
 *   <li>Older Java clients fail on unknown fields. So without the header {@code
 *       Confluent-Accept-Unknown-Properties: true}, a registration returns only its {@code id}, and
 *       versions lack {@code deleted} and {@code guid}.
 * </ul>
 */
package io.gofka.schema.rest;
