package io.gofka.coordinator.schema;

import io.gofka.coordinator.schema.SchemaQuery.Match;
import io.gofka.schema.SchemaId;
import io.gofka.schema.Version;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers many {@link SchemaQuery}s in a single call of the registry. */
record SchemaMatches(Subjects subjects) {
  Map<SchemaQuery, Match> of(Set<SchemaQuery> queries) {
    Map<SchemaQuery, Match> matches = new HashMap<>();
    Map<String, List<String>> aliases =
        queries.stream().anyMatch(SchemaQuery.Anywhere.class::isInstance)
            ? new Aliases(subjects).byTarget()
            : Map.of();
    for (SchemaQuery query : queries) {
      List<Version> found = versions(query).toList();
      if (!found.isEmpty()) {
        Set<String> names =
            found.stream()
                .map(Version::subject)
                .flatMap(
                    name ->
                        Stream.concat(
                            Stream.of(name), aliases.getOrDefault(name, List.of()).stream()))
                .collect(Collectors.toUnmodifiableSet());
        matches.put(query, new Match(found.get(0).id(), found.get(0).schema().type(), names));
      }
    }
    return matches;
  }

  private Stream<Version> versions(SchemaQuery query) {
    Aliases aliases = new Aliases(subjects);
    return switch (query) {
      case SchemaQuery.InSubject asked -> {
        String subject = aliases.resolve(asked.subject());
        yield uses(asked.id()).filter(use -> use.subject().equals(subject));
      }
      case SchemaQuery.Latest(String subject) ->
          subjects.latest(aliases.resolve(subject), false).stream();
      case SchemaQuery.Anywhere(SchemaId id) -> uses(id);
    };
  }

  private Stream<Version> uses(SchemaId named) {
    List<Integer> ids =
        switch (named) {
          case SchemaId.Guid guid -> subjects.idsOf(guid.guid());
          case SchemaId.Id(int id) -> List.of(id);
        };
    return ids.stream().filter(id -> subjects.schema(id).isPresent()).flatMap(subjects::uses);
  }
}
