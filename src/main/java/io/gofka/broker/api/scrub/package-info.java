/** Gofka's own requests to scrub a broker's replicas, and to list and give up damaged records. */
package io.gofka.broker.api.scrub;
