package io.gofka.coordinator.schema;

import static io.gofka.coordinator.schema.MemoryTopic.refused;
import static io.gofka.schema.RegistryException.INCOMPATIBLE;
import static io.gofka.schema.RegistryException.INVALID_SCHEMA;
import static io.gofka.schema.RegistryException.INVALID_SUBJECT;
import static io.gofka.schema.RegistryException.INVALID_VERSION;
import static io.gofka.schema.RegistryException.NOT_PERMITTED;
import static io.gofka.schema.RegistryException.NO_CONFIG_OF_SUBJECT;
import static io.gofka.schema.RegistryException.NO_MODE_OF_SUBJECT;
import static io.gofka.schema.RegistryException.REFERENCED;
import static io.gofka.schema.RegistryException.SCHEMA_NOT_FOUND;
import static io.gofka.schema.RegistryException.SUBJECT_NOT_FOUND;
import static io.gofka.schema.RegistryException.SUBJECT_NOT_SOFT_DELETED;
import static io.gofka.schema.RegistryException.SUBJECT_SOFT_DELETED;
import static io.gofka.schema.RegistryException.VERSION_NOT_FOUND;
import static io.gofka.schema.RegistryException.VERSION_NOT_SOFT_DELETED;
import static io.gofka.schema.RegistryException.VERSION_SOFT_DELETED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.schema.Compatibility;
import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.schema.Reference;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.gofka.schema.language.SchemaLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** The rules of the REST API, in the language {@link Words}. */
class RegistryRulesTest {
  private static final Optional<String> ALL = Optional.empty();
  private static final Optional<String> A = Optional.of("a");

  private final MemoryTopic topic = new MemoryTopic(Integer.MAX_VALUE);

  @Test
  void sameSchemaHasOneIdInAllSubjectsAndOneVersionInEach() {
    Version first = topic.register("a", "x  y");

    assertEquals(new Version("a", 1, 1, Words.schema("x y"), false), first);
    assertEquals(first, topic.register("a", " x y"));
    assertEquals(1, topic.register("b", "x y").id());
    assertEquals(2, topic.register("a", "y x").id());
    assertEquals(
        List.of(new SubjectVersion("a", 1), new SubjectVersion("b", 1)),
        topic.queries().usesOf(1, false));
    assertEquals(
        List.of(2, 1), topic.queries().all("", false, true).stream().map(Version::id).toList());
    assertEquals(List.of("b"), topic.queries().subjects("b", false));
  }

  @Test
  void normalizedSchemaIsFoundInAnyOrder() {
    Version stored = topic.register("a", "y x");

    assertEquals(stored, topic.about("a", Words.schema("x y"), true).lookup(false));
    refused(SCHEMA_NOT_FOUND, () -> topic.about("a", Words.schema("x y"), false).lookup(false));
    topic.commit(
        topic
            .changes()
            .setConfig(ALL, new Config(Optional.empty(), Optional.of(true), Optional.empty())));
    assertEquals(stored, topic.register("a", "x y"));
    assertEquals("p q", topic.register("b", "q p").schema().text());
  }

  @Test
  void whatIsMissingHasItsOwnCode() {
    topic.register("a", "x");

    refused(SUBJECT_NOT_FOUND, () -> topic.queries().version("b", 1, false));
    refused(VERSION_NOT_FOUND, () -> topic.queries().version("a", 2, false));
    refused(INVALID_VERSION, () -> topic.queries().version("a", 0, false));
    refused(SCHEMA_NOT_FOUND, () -> topic.queries().schema(2));
    refused(NO_CONFIG_OF_SUBJECT, () -> topic.queries().config(A, false));
    refused(NO_MODE_OF_SUBJECT, () -> topic.queries().mode(A, false));
    refused(INVALID_SCHEMA, () -> topic.register("a", "x!"));
    refused(INVALID_SUBJECT, () -> topic.register(":.other:a", "x"));
    refused(INVALID_SUBJECT, () -> topic.register("a\n", "x"));
  }

  @Test
  void levelsSayWhoMustReadWhichVersions() {
    topic.setLevel(ALL, Compatibility.NONE);
    topic.register("a", "x");
    topic.register("a", "y");
    List<String> accepted = new ArrayList<>();

    for (Compatibility level : Compatibility.values()) {
      topic.setLevel(A, level);
      accepted.add(
          level
              + " "
              + List.of("y z", "y z?", "z?", "x y").stream()
                  .filter(
                      text ->
                          topic
                              .about("a", Words.schema(text), false)
                              .incompatibilities(OptionalInt.empty())
                              .isEmpty())
                  .toList());
    }

    assertEquals(
        List.of(
            "NONE [y z, y z?, z?, x y]",
            "BACKWARD [y z?, z?]",
            "BACKWARD_TRANSITIVE [z?]",
            "FORWARD [y z, y z?, x y]",
            "FORWARD_TRANSITIVE [x y]",
            "FULL [y z?]",
            "FULL_TRANSITIVE []"),
        accepted);
  }

  @Test
  void refusalNamesTheVersionAndTheReason() {
    topic.register("a", "x");

    assertEquals(
        "The schema is incompatible with an earlier schema of subject 'a', whose level is BACKWARD."
            + " The new schema can't read what version 1 writes: version 1 lacks y.",
        refused(INCOMPATIBLE, () -> topic.register("a", "x y")));
    refused(INCOMPATIBLE, () -> topic.register("a", Schema.of(SchemaType.JSON, "x", List.of())));
  }

  @Test
  void softlyDeletedVersionKeepsItsIdAndItsNumber() {
    topic.register("a", "x");
    topic.register("a", "x y?");
    refused(VERSION_NOT_SOFT_DELETED, () -> topic.changes().deleteVersion("a", 2, true));

    assertEquals(2, topic.commit(topic.changes().deleteVersion("a", Version.LATEST, false)));

    refused(VERSION_SOFT_DELETED, () -> topic.changes().deleteVersion("a", 2, false));
    refused(VERSION_NOT_FOUND, () -> topic.queries().version("a", 2, false));
    assertEquals("x y?", topic.queries().schema(2).text());
    assertEquals(new Version("a", 3, 2, Words.schema("x y?"), false), topic.register("a", "x y?"));
  }

  @Test
  void subjectIsDeletedSoftlyAndThenPermanentlyWithItsSettings() {
    topic.register("a", "x");
    topic.setLevel(A, Compatibility.FULL);
    refused(SUBJECT_NOT_SOFT_DELETED, () -> topic.changes().deleteSubject("a", true));

    assertEquals(List.of(1), topic.commit(topic.changes().deleteSubject("a", false)));

    refused(SUBJECT_SOFT_DELETED, () -> topic.changes().deleteSubject("a", false));
    assertEquals(Optional.of(Compatibility.FULL), topic.queries().config(A, false).compatibility());
    assertEquals(List.of(), topic.queries().subjects("", false));
    assertEquals(List.of("a"), topic.queries().subjects("", true));
    assertEquals(2, topic.register("a", "y").version());
    topic.purge("a");
    refused(NO_CONFIG_OF_SUBJECT, () -> topic.queries().config(A, false));
    refused(SCHEMA_NOT_FOUND, () -> topic.queries().schema(1));
    assertEquals(new Version("a", 1, 3, Words.schema("z"), false), topic.register("a", "z"));
  }

  @Test
  void versionStaysWhileAnotherRefersToIt() {
    refused(INVALID_SCHEMA, () -> topic.register("b", "y", new Reference("x", "a", 1)));
    topic.register("a", "x");
    Version user = topic.register("b", "y", new Reference("x", "a", Version.LATEST));

    assertEquals(List.of(new Reference("x", "a", 1)), user.schema().references());
    assertEquals(List.of(user.id()), topic.queries().referencedBy("a", 1));
    String refusal = refused(REFERENCED, () -> topic.changes().deleteSubject("a", false));
    assertTrue(refusal.contains("id 2") && !refusal.contains("'b'"), refusal);
    topic.commit(topic.changes().deleteSubject("b", false));
    topic.commit(topic.changes().deleteVersion("a", 1, false));
    refused(INVALID_SCHEMA, () -> topic.register("c", "z", new Reference("x", "a", 1)));
    refused(REFERENCED, () -> topic.changes().deleteVersion("a", 1, true));
    topic.commit(topic.changes().deleteSubject("b", true));
    assertEquals(1, topic.commit(topic.changes().deleteVersion("a", 1, true)));
  }

  @Test
  void sizeAndReferencesHaveLimits() {
    topic.register("s0", "x");
    for (int i = 0; i < SchemaLimits.MAX_REFERENCES; i++) {
      topic.register("s" + (i + 1), "x", new Reference("r" + i, "s" + i, 1));
    }
    var deepest = new Reference("last", "s" + SchemaLimits.MAX_REFERENCES, 1);

    assertTrue(refused(INVALID_SCHEMA, () -> topic.register("a", "x", deepest)).contains("200"));
    assertTrue(
        refused(INVALID_SCHEMA, () -> topic.register("a", "é".repeat(450_001)))
            .contains("900,002"));
    refused(INVALID_SCHEMA, () -> topic.register("a", String.valueOf((char) 0xD800)));
  }

  @Test
  void fullMemoryRefusesSchemasUntilSomeAreDeleted() {
    MemoryTopic small = new MemoryTopic(10_000);
    small.register("a", "x".repeat(5_000));

    refused(NOT_PERMITTED, () -> small.register("b", "y".repeat(5_000)));
    small.purge("a");
    assertEquals(2, small.register("b", "y".repeat(5_000)).id());
  }

  @Test
  void readOnlyModeStillAnswersARegistrationThatChangesNothing() {
    Version first = topic.register("a", "x");
    topic.setMode(Mode.READONLY, false);

    assertEquals(first, topic.register("a", "x"));
    refused(NOT_PERMITTED, () -> topic.register("b", "x"));
    refused(NOT_PERMITTED, () -> topic.changes().deleteSubject("a", false));
    refused(NOT_PERMITTED, () -> topic.setLevel(A, Compatibility.NONE));
    topic.commit(topic.changes().setMode(A, Mode.READWRITE, false));
    assertEquals(2, topic.register("a", "x y?").version());
    topic.setMode(Mode.READONLY_OVERRIDE, false);
    refused(NOT_PERMITTED, () -> topic.register("a", "x z?"));
  }

  @Test
  void importKeepsIdsAndVersionsButGivesNoIdASecondSchema() {
    topic.register("a", "x");
    refused(NOT_PERMITTED, () -> topic.imported("b", "y", 7, 3));
    refused(NOT_PERMITTED, () -> topic.setMode(Mode.IMPORT, false));
    topic.setMode(Mode.IMPORT, true);

    assertEquals(new Version("b", 3, 7, Words.schema("y"), false), topic.imported("b", "y", 7, 3));
    assertEquals(5, topic.imported("b", "z", 5, 1).id());
    assertEquals(1, topic.imported("c", " x", 1, 1).id());
    refused(NOT_PERMITTED, () -> topic.imported("d", "y", 1, 1));
    refused(NOT_PERMITTED, () -> topic.imported("b", "w", 9, 3));
    refused(NOT_PERMITTED, () -> topic.register("d", "w"));
    topic.setMode(Mode.READWRITE, false);
    assertEquals(8, topic.register("d", "w").id());
  }

  @Test
  void emptyFieldsOfNewerClientsMakeNoNewVersion() {
    Optional<String> empty = Optional.of("{\"tags\":null,\"properties\":{},\"sensitive\":[]}");
    Schema sent = new Schema(SchemaType.AVRO, "x", List.of(), empty, Optional.of("{}"));
    Version plain = topic.register("a", "x");

    assertEquals(plain, topic.register("a", sent));
  }

  @Test
  void fieldsOfNewerClientsAreKeptAndInherited() {
    Optional<String> metadata = Optional.of("{\"properties\":{\"a\":\"1\",\"b\":\"2\"}}");
    Optional<String> reordered = Optional.of("{\"properties\": {\"b\":\"2\", \"a\":\"1\"}}");
    topic.register("a", "x");

    Version tagged =
        topic.register(
            "a", new Schema(SchemaType.AVRO, "x", List.of(), reordered, Optional.empty()));
    topic.commit(
        topic
            .changes()
            .setConfig(
                A,
                new Config(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of("{\"compatibilityGroup\":\"b\"}"))));
    topic.setLevel(A, Compatibility.NONE);
    topic.restart();

    assertEquals(2, tagged.id());
    assertEquals(metadata, topic.queries().schema(2).metadata());
    assertEquals(metadata, topic.register("a", "y").schema().metadata());
    assertEquals(
        Optional.of("{\"compatibilityGroup\":\"b\"}"), topic.queries().config(A, false).others());
  }
}
