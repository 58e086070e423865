/** {@code gofka connectors}, and the options by which other commands reach Kafka Connect. */
package io.gofka.cli.connect;
