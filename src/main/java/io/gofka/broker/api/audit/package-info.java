/**
 * Turns requests into lines of the audit log: those for which a permission is missing, and those
 * that {@link io.gofka.broker.api.audit.AdminRequests} lists. A request gets at most one line.
 */
package io.gofka.broker.api.audit;
