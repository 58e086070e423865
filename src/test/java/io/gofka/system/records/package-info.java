/** Producing, consuming, compaction and retention, as Kafka's clients and kcat see them. */
package io.gofka.system.records;
