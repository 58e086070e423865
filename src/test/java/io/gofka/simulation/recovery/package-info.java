/**
 * Clusters that lose their controllers, and are recovered. The controllers' decisions, the files of
 * metadata and logs, and all steps of the recovery are real. Replication is a model, which lets
 * leaders change in orders that a whole cluster rarely reaches.
 */
package io.gofka.simulation.recovery;
