/**
 * Reads and writes cluster files. {@link ClusterFileReader} reports all mistakes together, each
 * with its line. A new key also belongs in {@link ClusterFileWriter} and in
 * conf/cluster-file.schema.json.
 */
package io.gofka.tools.clusterfile.format;
