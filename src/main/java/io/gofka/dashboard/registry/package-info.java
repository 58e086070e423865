/**
 * Who may use the schema registry. {@code PermittedRegistry} checks each call against the ACLs and
 * writes the audit log, for the page and for the REST API alike; {@link
 * io.gofka.dashboard.registry.Registries} makes one for a caller. A node that is no broker asks one
 * by {@code BrokerTransport}.
 */
package io.gofka.dashboard.registry;
