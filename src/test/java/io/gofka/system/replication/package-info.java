/** Replicas and their leaders while nodes fail, join and leave. */
package io.gofka.system.replication;
