/**
 * Who may do what. Handlers ask an {@link io.gofka.platform.security.Authorizer} before they look
 * anything up, so that a refusal tells nothing about what exists, and leave out of their answers
 * what the client may not know. Resources and operations are those of Kafka's access control lists.
 *
 * <p>{@code acl} answers from ACLs, {@code audit} is the audit log, {@code sasl} has the mechanisms
 * with which clients log in, and {@code oauth} the checks of bearer tokens.
 *
 * <p>{@code group} reads user groups from the claims of a token.
 */
package io.gofka.platform.security;
