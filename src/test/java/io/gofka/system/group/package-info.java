/** Consumer groups of Kafka's clients, with the classic and the consumer protocol. */
package io.gofka.system.group;
