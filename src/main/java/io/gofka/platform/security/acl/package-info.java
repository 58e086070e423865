/**
 * Access control lists, with the rules of Kafka's StandardAuthorizer (KIP-801); without I/O.
 *
 * <p>{@link io.gofka.platform.security.acl.AclAuthorizer} decides with an immutable {@link
 * io.gofka.platform.security.acl.AclIndex}, which the node replaces when the metadata changes.
 */
package io.gofka.platform.security.acl;
