/**
 * Confluent's REST API. {@link io.gofka.schema.rest.RemoteRegistry} is its client, which {@code
 * RegistryConnection} sends to one of the URLs of a {@link io.gofka.schema.rest.RegistryAddress}.
 * {@code Forms} has the JSON.
 */
package io.gofka.schema.rest;
