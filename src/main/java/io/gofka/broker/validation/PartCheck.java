package io.gofka.broker.validation;

import io.gofka.coordinator.schema.SchemaQuery;
import io.gofka.coordinator.schema.SchemaQuery.Match;
import io.gofka.platform.config.SchemaValidation.Level;
import io.gofka.platform.config.SchemaValidation.Rule;
import io.gofka.platform.config.SchemaValidation.Strategy;
import io.gofka.protocol.record.RecordContent;
import io.gofka.schema.Envelope;
import io.gofka.schema.RegistryException;
import io.gofka.schema.SchemaId;
import io.gofka.schema.SchemaType;
import io.gofka.schema.WireFormat;
import io.gofka.schema.language.ParsedSchema;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Applies a topic's rule to the keys, or to the values, of a batch. The steps are {@link #collect},
 * {@link #resolve} and {@link #fault}; they may run on different threads, but never together.
 */
final class PartCheck {
  /** Different schema ids in a batch. */
  static final int MAX_IDS = 1_000;

  /** What follows from a query for the records that depend on it. */
  private sealed interface Expectation {}

  private record AnyPayload() implements Expectation {}

  private record Payload(int id, ParsedSchema schema) implements Expectation {}

  /**
   * @param reason continues a sentence that begins with the key or the value
   */
  private record Invalid(String reason) implements Expectation {}

  private final String topic;
  private final String name;
  private final String subject;
  private final Rule rule;
  private final Set<SchemaQuery> queries = new HashSet<>();
  private final Map<SchemaQuery, Future<Expectation>> expectations = new HashMap<>();
  private Optional<byte[]> lastId = Optional.empty();
  private boolean hasRecordWithoutQuery;

  /**
   * @param name "key" or "value"
   */
  PartCheck(String topic, String name, Rule rule) {
    this.topic = topic;
    this.name = name;
    this.subject = topic + "-" + name;
    this.rule = rule;
  }

  /** Notes what to ask the registry. It runs on the event loop, for each record. */
  void collect(RecordContent.Part part) {
    if (rule.level() == Level.NONE || part.data().isNull()) {
      return;
    }
    RecordContent.Field withId = part.header().isNull() ? part.data() : part.header();
    if (rule.level() == Level.JSON) {
      if (queries.isEmpty()) {
        queries.add(new SchemaQuery.Latest(subject));
      }
    } else if (lastId.isEmpty() || !withId.startsWith(lastId.get())) {
      collectId(withId);
    }
  }

  private void collectId(RecordContent.Field withId) {
    Optional<SchemaId> id = SchemaId.read(ByteBuffer.wrap(withId.copy()));
    if (id.isPresent() && queries.size() < MAX_IDS) {
      queries.add(queryFor(id.get()));
      lastId = Optional.of(id.get().bytes());
    } else {
      hasRecordWithoutQuery = true;
    }
  }

  private SchemaQuery queryFor(SchemaId id) {
    return rule.strategy() == Strategy.TOPIC
        ? new SchemaQuery.InSubject(id, subject)
        : new SchemaQuery.Anywhere(id);
  }

  Set<SchemaQuery> queries() {
    return queries;
  }

  /** Takes the registry's answers, and completes when the needed schemas are parsed. */
  Future<?> resolve(Map<SchemaQuery, Match> matches, IntFunction<Future<ParsedSchema>> schemas) {
    List<Future<?>> pending = new ArrayList<>();
    for (SchemaQuery query : queries) {
      Match match = matches.get(query);
      Future<Expectation> expected =
          match == null ? invalid(withoutMatch(query)) : expect(match, schemas);
      expectations.put(query, expected);
      if (!expected.succeeded()) {
        pending.add(expected);
      }
    }
    return pending.isEmpty() ? Future.succeededFuture() : Future.all(pending);
  }

  private String withoutMatch(SchemaQuery query) {
    return switch (query) {
      case SchemaQuery.InSubject asked ->
          "has the schema id "
              + asked.id()
              + ", which is not registered under the subject "
              + subject
              + ".";
      case SchemaQuery.Anywhere asked ->
          "has the schema id " + asked.id() + ", which is not registered.";
      case SchemaQuery.Latest _ ->
          "can't be validated: register a JSON Schema under the subject " + subject + ".";
    };
  }

  private Future<Expectation> expect(Match match, IntFunction<Future<ParsedSchema>> schemas) {
    if (rule.level() == Level.JSON && match.type() != SchemaType.JSON) {
      return invalid(
          "can't be validated: the latest version of "
              + subject
              + " is "
              + match.type()
              + ", not a JSON Schema.");
    }
    if (rule.level() == Level.ID && rule.strategy() == Strategy.TOPIC) {
      return Future.succeededFuture(new AnyPayload());
    }
    return schemas
        .apply(match.id())
        .map(schema -> expectOf(match, schema))
        .recover(
            cause ->
                cause instanceof RegistryException refused && !refused.isTemporary()
                    ? invalid(
                        "can't be validated with schema " + match.id() + ". " + cause.getMessage())
                    : Future.failedFuture(cause));
  }

  private Expectation expectOf(Match match, ParsedSchema schema) {
    String prefix = rule.strategy() == Strategy.TOPIC_RECORD ? topic + "-" : "";
    if (rule.strategy() != Strategy.TOPIC
        && match.subjects().stream()
            .noneMatch(
                used ->
                    used.startsWith(prefix)
                        && schema.hasRecordName(used.substring(prefix.length())))) {
      // The producer may have no right to read this schema, so its name is left out.
      return new Invalid(
          "has the schema id "
              + match.id()
              + ", which is not registered under the subject "
              + prefix
              + "<its record name>.");
    }
    return rule.readsPayload() ? new Payload(match.id(), schema) : new AnyPayload();
  }

  private static Future<Expectation> invalid(String reason) {
    return Future.succeededFuture(new Invalid(reason));
  }

  /** Whether all records pass without being read again. */
  boolean passesUnread() {
    for (Future<Expectation> expected : expectations.values()) {
      if (!(expected.result() instanceof AnyPayload)) {
        return false;
      }
    }
    return !hasRecordWithoutQuery;
  }

  /** Whether a registration could make an invalid record valid. */
  boolean dependsOnRegistrations() {
    return expectations.values().stream()
        .anyMatch(expected -> rule.level() == Level.JSON || expected.result() instanceof Invalid);
  }

  /** Why the key or value of the record with this index is invalid. Not for an event loop. */
  Optional<String> fault(RecordContent.Part part, int index) {
    return rule.level() == Level.NONE || part.data().isNull()
        ? Optional.empty()
        : reason(part).map(why -> "The " + name + " of record " + index + " " + why);
  }

  private Optional<String> reason(RecordContent.Part part) {
    if (rule.readsPayload() && !(part.data().isWhole() && part.header().isWhole())) {
      return Optional.of(
          "is too large to validate: it inflates to "
              + Math.max(part.data().length(), part.header().length())
              + " bytes.");
    }
    byte[] data = part.data().copy();
    if (rule.level() == Level.JSON) {
      return WireFormat.id(data) == WireFormat.NO_ID
          ? reason(new SchemaQuery.Latest(subject), data, 0)
          : Optional.of("begins with a schema id, but the topic takes plain JSON.");
    }
    Optional<Envelope> envelope = Envelope.of(data, part.header().copy());
    if (envelope.isEmpty()) {
      return Optional.of(
          part.header().isNull()
              ? "has no schema id. Write it with a serializer that uses the schema registry."
              : "has a malformed schema id in its header.");
    }
    return reason(
        queryFor(envelope.get().id()), envelope.get().bytes(), envelope.get().payloadOffset());
  }

  private Optional<String> reason(SchemaQuery query, byte[] bytes, int payloadOffset) {
    Future<Expectation> expected = expectations.get(query);
    if (expected == null) {
      return Optional.of(
          "can't be validated: its batch has more than " + MAX_IDS + " different schema ids.");
    }
    if (expected.result() instanceof Payload payload) {
      try {
        payload.schema().check(bytes, payloadOffset);
      } catch (IllegalArgumentException misfit) {
        return Optional.of("doesn't fit schema " + payload.id() + ". " + misfit.getMessage());
      }
    }
    return expected.result() instanceof Invalid invalid
        ? Optional.of(invalid.reason())
        : Optional.empty();
  }
}
