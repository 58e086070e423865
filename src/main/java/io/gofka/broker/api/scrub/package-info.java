/** Gofka's own requests to scrub a broker's replicas, and to list their damaged records. */
package io.gofka.broker.api.scrub;
