/**
 * Who may use the schema registry. {@code PermittedRegistry} checks each call against the ACLs and
 * writes the audit log, for the page and for the REST API alike; {@link
 * io.gofka.dashboard.registry.Registries} makes one for a caller. A node that is no broker asks one
 * by {@code BrokerTransport}.
 *
 * <h2>Rights</h2>
 *
 * <ul>
 *   <li>A schema's id can be read with Describe on the topic of any subject that has the schema.
 *       {@code /warnings} needs Describe on all topics.
 *   <li>A version can be read with the right to read a schema that refers to it. The search for
 *       that schema stops after 1,000 references.
 *   <li>A subject that names no topic is shared. Registering a schema that a shared subject already
 *       has needs no Write, so serializers can import shared files.
 *   <li>A request with the header {@code Origin} or {@code Accept-Language} counts as a browser's,
 *       and must use a name in {@code http.hosts}.
 * </ul>
 */
package io.gofka.dashboard.registry;
