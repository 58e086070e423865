/**
 * Who may do what. Handlers ask an {@link io.gofka.platform.security.Authorizer} before they look
 * anything up, so that a refusal tells nothing about what exists, and leave out of their answers
 * what the client may not know. Resources and operations are those of Kafka's access control lists.
 */
package io.gofka.platform.security;
