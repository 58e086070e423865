/**
 * Confluent's REST API. {@link io.gofka.schema.rest.RemoteRegistry} is its client, which {@code
 * RegistryConnection} sends to one of the URLs of a {@link io.gofka.schema.rest.RegistryAddress}.
 * {@link io.gofka.schema.rest.RestApi} answers its requests from any registry. {@code Forms} has
 * the JSON of both.
 */
package io.gofka.schema.rest;
