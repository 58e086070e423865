package io.gofka.platform.quota;

import io.gofka.common.Principal;
import io.gofka.protocol.ApiKey;

/**
 * What one answered request has cost.
 *
 * @param clientId from the request's header, empty if there is none
 * @param requestBytes of header and body, which is what Kafka counts for Produce
 * @param responseBytes of the body and its size, which is what Kafka counts for Fetch; 0 when there
 *     is no response, as after a Produce with acks=0, whose processor time Kafka doesn't limit
 * @param processorNanos for how long the request's handler has kept the connection's event loop
 *     busy before it returned. Work on other loops isn't included
 */
public record RequestCost(
    Principal principal,
    String clientId,
    ApiKey api,
    int requestBytes,
    int responseBytes,
    long processorNanos) {}
