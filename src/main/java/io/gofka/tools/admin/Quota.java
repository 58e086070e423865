package io.gofka.tools.admin;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The limits of one kind of clients.
 *
 * @param entity names by their types: user, client-id or ip; empty for the default of that type
 */
public record Quota(Map<String, Optional<String>> entity, SortedMap<String, Double> limits) {}
