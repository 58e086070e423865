package io.gofka.schema;

import java.util.Optional;

/**
 * The settings of a registry or a subject. What is empty is not set, or stays as it is in a change.
 *
 * @param others a JSON object with the fields of newer clients, such as defaultMetadata; kept and
 *     returned
 */
public record Config(
    Optional<Compatibility> compatibility, Optional<Boolean> normalize, Optional<String> others) {}
