/** The audit log: who was refused, and who changed the cluster. */
package io.gofka.platform.security.audit;
