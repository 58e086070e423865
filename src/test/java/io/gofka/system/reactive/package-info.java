/** Gofka's own client. The programs in {@code clients} use Kafka's clients. */
package io.gofka.system.reactive;
