package io.gofka.coordinator.schema;

import io.gofka.common.ClientName;
import io.gofka.schema.Config;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Version;
import io.gofka.schema.Warning;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaSource;
import io.gofka.schema.protobuf.ProtobufSchema;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Collects the warnings about a topic. It parses every schema, in steps, so that other calls are
 * answered in between.
 */
final class Review {
  static final int MAX_WARNINGS = 200;

  private static final int BYTES_PER_STEP = 200_000;
  private static final int MAX_REASON_CHARS = 300;

  /** The property by which Confluent's registry marks encrypted metadata. */
  private static final String ENCRYPTED = "__enc__";

  private final Function<SchemaSource, ParsedSchema> parser;
  private final List<Warning> warnings = new ArrayList<>();
  private final Iterator<Version> rest;

  Review(LoadedTopic topic, Function<SchemaSource, ParsedSchema> parser) {
    this.parser = parser;
    Subjects subjects = topic.subjects();
    rest = new Queries(topic).all("", true, false).iterator();
    if (topic.isWrittenByOthers()
        && !hasLevel(subjects, Optional.empty())
        && !hasLevel(subjects, Optional.of(SchemaRecordFormat.ALL_CONTEXTS))) {
      add(
          Warning.general(
              "The topic sets no global compatibility level, so it is BACKWARD here. Compare that with GET /config of the other registry."));
    }
    topic.skipped().forEach(this::add);
    for (Optional<String> subject : subjects.configured().toList()) {
      Config config = subjects.config(subject).orElseThrow();
      new Aliases(subjects)
          .obstacle(subject, config)
          .ifPresent(why -> add(new Warning(subject, "The alias is not applied: " + why + ".")));
      for (String field : config.unsupportedFields()) {
        add(
            new Warning(
                subject, "The config field " + ClientName.shown(field) + " is not applied."));
      }
    }
  }

  private static boolean hasLevel(Subjects subjects, Optional<String> subject) {
    return subjects.config(subject).flatMap(Config::compatibility).isPresent();
  }

  /** Empty until the last step. */
  Optional<List<Warning>> step(LoadedTopic topic) {
    Sources sources = new Sources(topic.subjects(), parser);
    long bytes = 0;
    while (rest.hasNext() && warnings.size() <= MAX_WARNINGS) {
      if (bytes >= BYTES_PER_STEP) {
        return Optional.empty();
      }
      Version version = rest.next();
      check(version, sources);
      bytes += Subjects.bytes(version.schema());
    }
    return Optional.of(List.copyOf(warnings));
  }

  private void check(Version version, Sources sources) {
    try {
      if (sources.parse(version.schema()) instanceof ProtobufSchema file && file.isLegacy()) {
        add(
            version,
            "has a nested message behind a map, as release 0.2.0 stored it. Consumers may misread records whose own type is that message. Declare nested messages before maps, and register that version.");
      }
      sources
          .clashes(version.schema())
          .findFirst()
          .ifPresent(clash -> add(version, "is ambiguous. " + clash));
    } catch (RegistryException invalid) {
      String why = invalid.getMessage();
      add(
          version,
          "is served, but Gofka can't decode its records or check its compatibility. "
              + why.substring(0, Math.min(why.length(), MAX_REASON_CHARS)));
    }
    if (Contracts.hasEncryptionRule(version.schema())) {
      add(version, "has an encryption rule, and Gofka has no registry of encryption keys.");
    }
    if (Contracts.property(version.schema(), ENCRYPTED).isPresent()) {
      add(version, "has sensitive metadata that only the other registry can decrypt.");
    }
  }

  private void add(Version version, String text) {
    add(
        Warning.about(
            version.subject(),
            "Version %s (id %s) %s".formatted(version.version(), version.id(), text)));
  }

  private void add(Warning warning) {
    if (warnings.size() < MAX_WARNINGS) {
      warnings.add(warning);
    } else if (warnings.size() == MAX_WARNINGS) {
      warnings.add(Warning.general("Further warnings are left out."));
    }
  }
}
