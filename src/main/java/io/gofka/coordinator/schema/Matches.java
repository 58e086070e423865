package io.gofka.coordinator.schema;

import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.Version;
import io.gofka.schema.language.Match;
import io.gofka.schema.language.Normalization;
import io.gofka.schema.language.ParsedSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Finds the stored version of a schema that a client has sent, in any layout. */
final class Matches {
  /** The text by which two schemas are compared. */
  enum Form {
    CANONICAL,
    NORMALIZED,
    /** With the referenced types written out, as Avro's generated classes have them. */
    RESOLVED
  }

  private final Subjects subjects;
  private final Sources sources;
  private final Normalization normalization;
  private final Form usualForm;
  private final Supplier<ParsedSchema> parsed;
  private final Map<Form, String> wantedTexts = new EnumMap<>(Form.class);

  /**
   * @param parsed the client's schema; the schemas in all calls differ from it only in metadata and
   *     rules
   */
  Matches(
      Subjects subjects,
      Sources sources,
      Normalization normalization,
      Supplier<ParsedSchema> parsed) {
    this.subjects = subjects;
    this.sources = sources;
    this.normalization = normalization;
    this.usualForm = normalization == Normalization.NONE ? Form.CANONICAL : Form.NORMALIZED;
    this.parsed = parsed;
  }

  /** The closest match; of equally close versions, the latest. */
  Optional<Version> find(Schema wanted, List<Version> versions) {
    List<Version> candidates = new ArrayList<>(versions);
    Collections.reverse(candidates);
    candidates.removeIf(
        each -> each.schema().type() != wanted.type() || !Contracts.match(wanted, each));
    // Normalization can change the message indexes that the client writes, even for an equal text.
    boolean textDecides =
        wanted.type() != SchemaType.PROTOBUF || normalization != Normalization.REQUESTED;
    try {
      return first(
              candidates, each -> textDecides && each.schema().withoutStoredGuid().equals(wanted))
          .or(() -> closest(wanted, candidates))
          .or(() -> first(candidates, each -> isWrittenOut(wanted, each)));
    } catch (RegistryException invalid) {
      // Another registry may have accepted it.
      return Optional.of(
          first(candidates, each -> differsInLayout(wanted, each.schema()))
              .orElseThrow(() -> invalid));
    }
  }

  private static Optional<Version> first(List<Version> versions, Predicate<Version> test) {
    return versions.stream().filter(test).findFirst();
  }

  private Optional<Version> closest(Schema wanted, List<Version> versions) {
    Map<Match, Version> found = new EnumMap<>(Match.class);
    for (int i = 0; i < versions.size() && !found.containsKey(Match.SAME); i++) {
      found.putIfAbsent(match(wanted, versions.get(i)), versions.get(i));
    }
    return found.keySet().stream().filter(Match::isFound).findFirst().map(found::get);
  }

  /** A version that {@link #find} passes over because of its message indexes. */
  Optional<Version> withOtherIndexes(Schema wanted, List<Version> versions) {
    return first(versions, each -> match(wanted, each) == Match.OTHER_INDEXES);
  }

  boolean isLegacyForm(Schema wanted, Version stored) {
    return wanted.type() == SchemaType.PROTOBUF
        && !differsInLayout(wanted, stored.schema())
        && match(wanted, stored) == Match.LEGACY;
  }

  boolean isSame(Schema wanted, Version stored) {
    return match(wanted, stored).isFound();
  }

  private Match match(Schema wanted, Version stored) {
    boolean isCandidate =
        stored.schema().type() == wanted.type()
            && Set.copyOf(stored.schema().references()).equals(Set.copyOf(wanted.references()))
            && Contracts.match(wanted, stored)
            && hasText(stored, usualForm);
    return isCandidate
        ? parsed.get().match(() -> sources.parse(stored.schema()), normalization)
        : Match.NONE;
  }

  private boolean isWrittenOut(Schema wanted, Version stored) {
    return wanted.type() == SchemaType.AVRO
        && wanted.references().isEmpty()
        && !stored.schema().references().isEmpty()
        && hasText(stored, Form.RESOLVED);
  }

  private static boolean differsInLayout(Schema wanted, Schema stored) {
    return SchemaRecordFormat.isSame(
        wanted.withContract(stored.metadata(), stored.ruleSet()), stored);
  }

  /** The stored text is parsed too, since other registries lay it out in their own way. */
  private boolean hasText(Version version, Form form) {
    Schema stored = version.schema();
    String wanted = wantedTexts.computeIfAbsent(form, first -> text(parsed.get(), form));
    return stored.text().equals(wanted)
        || (subjects
                    .textHashes(version.id())
                    .computeIfAbsent(form, first -> text(stored, form).hashCode())
                == wanted.hashCode()
            && text(stored, form).equals(wanted));
  }

  private String text(Schema stored, Form form) {
    try {
      return text(sources.parse(stored), form);
    } catch (RegistryException invalid) {
      return stored.text();
    }
  }

  private String text(ParsedSchema schema, Form form) {
    return switch (form) {
      case CANONICAL, NORMALIZED -> schema.outline(normalization);
      case RESOLVED ->
          sources.parse(Schema.of(SchemaType.AVRO, schema.resolved(), List.of())).normalized();
    };
  }
}
