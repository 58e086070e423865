/** The calls between the schema registries of the brokers. */
package io.gofka.cluster.rpc.schema;
