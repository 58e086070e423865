package io.gofka.dashboard.registry;

import io.gofka.common.http.RestAddress;
import io.gofka.schema.Registry;
import java.util.Optional;

/**
 * The schema registries of a node.
 *
 * @param own that of this broker; empty on other nodes, which ask a broker
 * @param other somebody else's, which the page then uses instead
 * @param changes whether the REST API takes changes
 */
public record RegistrySettings(
    Optional<Registry> own, Optional<RestAddress> other, boolean changes) {}
