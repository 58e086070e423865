package io.gofka.broker.telemetry;

import io.gofka.common.Principal;
import java.util.UUID;

/**
 * What subscriptions can match a client by, and its user. Names are shortened, because they are
 * stored and matched against patterns.
 */
public record ClientTraits(
    UUID instanceId,
    Principal principal,
    String clientId,
    String softwareName,
    String softwareVersion,
    String address,
    int port) {}
