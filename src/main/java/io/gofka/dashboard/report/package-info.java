/**
 * The sections of a node's report that areas read, each as a record with its {@link
 * io.gofka.dashboard.cluster.Section}. Times are milliseconds since 1970. Rates are per second, and
 * change once a second.
 */
package io.gofka.dashboard.report;
