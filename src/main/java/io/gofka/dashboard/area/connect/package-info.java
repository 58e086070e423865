/** The connectors of Kafka Connect. Nothing asks a worker unless a page or a scrape does. */
package io.gofka.dashboard.area.connect;
