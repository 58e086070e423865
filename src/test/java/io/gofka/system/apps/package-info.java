/** Kafka Streams, Kafka Connect and MirrorMaker 2, unmodified. */
package io.gofka.system.apps;
