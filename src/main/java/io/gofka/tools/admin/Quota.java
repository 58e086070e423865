package io.gofka.tools.admin;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The limits of one kind of clients.
 *
 * @param entity names by their types: user, client-id or ip; empty for the default of that type
 */
public record Quota(Map<String, Optional<String>> entity, SortedMap<String, Double> limits) {
  public static final List<String> TYPES = List.of("user", "client-id", "ip");

  /** Before a type, it stands for the default of that type. */
  public static final String DEFAULT = "default-";

  /** An entity as people write it: {@code user=shop default-client-id}. */
  public static String text(Map<String, Optional<String>> entity) {
    return entity.keySet().stream()
        .sorted(Comparator.comparingInt(TYPES::indexOf))
        .map(type -> entity.get(type).map(name -> type + "=" + name).orElse(DEFAULT + type))
        .collect(Collectors.joining(" "));
  }
}
