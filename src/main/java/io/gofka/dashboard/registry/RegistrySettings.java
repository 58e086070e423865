package io.gofka.dashboard.registry;

import io.gofka.schema.Registry;
import io.gofka.schema.rest.RegistryAddress;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The schema registries of a node.
 *
 * @param own that of the cluster; asked for at its first use
 * @param other somebody else's, which the page then uses instead
 */
public record RegistrySettings(Supplier<Registry> own, Optional<RegistryAddress> other) {}
