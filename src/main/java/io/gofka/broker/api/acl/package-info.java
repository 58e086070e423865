/** The APIs that describe, create and delete ACLs. */
package io.gofka.broker.api.acl;
