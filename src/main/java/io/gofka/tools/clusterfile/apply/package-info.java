/**
 * Reads a cluster's state for a file, and carries plans out. Start with {@link Applier}. All calls
 * block.
 */
package io.gofka.tools.clusterfile.apply;
