package io.gofka.coordinator.schema;

import static io.gofka.coordinator.schema.MemoryTopic.refused;
import static io.gofka.schema.RegistryException.SCHEMA_NOT_FOUND;
import static io.gofka.schema.protobuf.OrderFile.FROM_JAVA;
import static io.gofka.schema.protobuf.OrderFile.WITH_MAP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.schema.Reference;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.Version;
import io.gofka.schema.language.Languages;
import io.gofka.schema.protobuf.OrderFile;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which spellings of a Protobuf file share a version. */
class ProtobufFormsTest {
  private final MemoryTopic topic = new MemoryTopic(Integer.MAX_VALUE);

  @BeforeEach
  void useRealLanguages() {
    topic.parser = Languages::parse;
  }

  private static Schema schema(String text) {
    return Schema.of(SchemaType.PROTOBUF, text, List.of());
  }

  private Version register(String text) {
    return topic.register("a", schema(text));
  }

  private int lookup(String text) {
    return topic.about("a", schema(text), false).lookup(false).id();
  }

  private int lookupNormalized(String text) {
    return topic.about("a", schema(text), true).lookup(false).id();
  }

  private void storeWithId7(String text) {
    storeWithId7("a", text);
  }

  private void storeWithId7(String subject, String text) {
    topic.append(
        "{'keytype':'SCHEMA','subject':'" + subject + "','version':1,'magic':1}",
        JsonObject.of("id", 7, "schemaType", "PROTOBUF", "schema", text).encode());
    topic.read();
    topic.setMode(Mode.READWRITE, true);
  }

  @Test
  void formsWithOtherIndexesAreOtherVersions() {
    assertEquals(1, register(WITH_MAP).id());
    String refusal = refused(SCHEMA_NOT_FOUND, () -> lookup(FROM_JAVA));
    assertTrue(refusal.contains("Version 1 is the same file"), refusal);

    assertTrue(register(FROM_JAVA).schema().text().contains("message TagsEntry"));
    assertEquals(2, lookup(FROM_JAVA));
    assertEquals(2, lookup(OrderFile.fromPython()));
    assertEquals(1, lookup(OrderFile.fromNodeJs()));
    assertEquals(1, lookupNormalized(FROM_JAVA));
  }

  @Test
  void clientThatNormalizesDoesNotGetWrittenOutEntries() {
    String stored = register(FROM_JAVA).schema().text();

    refused(SCHEMA_NOT_FOUND, () -> lookupNormalized(FROM_JAVA));
    refused(SCHEMA_NOT_FOUND, () -> lookupNormalized(stored));
  }

  private void normalizeByConfig() {
    topic.commit(
        topic
            .changes()
            .setConfig(
                Optional.empty(),
                new Config(Optional.empty(), Optional.of(true), Optional.empty())));
  }

  @Test
  void normalizationByConfigFoldsMapsAsConfluentDoes() {
    normalizeByConfig();

    assertTrue(register(FROM_JAVA).schema().text().contains("map<"));
  }

  @Test
  void normalizationByConfigGivesWrittenOutEntriesOnlyToClientsThatSendThem() {
    register(FROM_JAVA);
    normalizeByConfig();

    assertEquals(1, register(FROM_JAVA).id());
    assertEquals(2, register(OrderFile.fromNodeJs()).id());
  }

  @Test
  void formsWithEqualIndexesShareAVersion() {
    String file = "syntax = 'proto3'; message A { message B {} %s }";
    Version first = register(file.formatted("map<bool, B> m = 1;"));

    assertEquals(
        first,
        register(
            file.formatted(
                "repeated MEntry m = 1; message MEntry { option map_entry = true; bool key = 1; B value = 2; }")));
  }

  @Test
  void fileThatWasStoredFoldedKeepsItsIdUntilItsVersionIsDeleted() {
    storeWithId7(WITH_MAP);

    for (String text :
        List.of(WITH_MAP + " ", FROM_JAVA, OrderFile.fromPython(), OrderFile.fromNodeJs())) {
      assertEquals(
          List.of(7, 7, 7),
          List.of(lookup(text), lookupNormalized(text), register(text).id()),
          text);
    }
    assertEquals(7, topic.register("b", schema(WITH_MAP + " ")).id());

    topic.commit(topic.changes().deleteSubject("a", false));
    assertEquals(8, register(FROM_JAVA).id());
  }

  @Test
  void movingAMapBehindTheMessagesMakesAVersion() {
    storeWithId7(WITH_MAP);
    String map = "map<string, string> tags = 1;";

    assertEquals(8, register(WITH_MAP.replace(map, "").replace("\n}", map + "}")).id());
  }

  @Test
  void fileIsFoundWhereAnotherRegistryHasMovedOneofsAndMessages() {
    String file = "syntax = \"proto3\"; message A { %s }";
    storeWithId7(file.formatted("map<bool, B> m = 2; oneof o { bool x = 1; } message B {}"));

    assertEquals(
        7, lookup(file.formatted("message B {} oneof o { bool x = 1; } map<bool, B> m = 2;")));
  }

  @Test
  void descriptorIsFoundWhereAnotherRegistryHasWrittenItsEntriesOut() {
    storeWithId7(FROM_JAVA);

    assertEquals(7, lookup(OrderFile.fromNodeJs()));
    assertEquals(7, lookup(OrderFile.fromPython()));
  }

  @Test
  void nodeJsDoesNotGetTheIdOfJavasForm() {
    register(FROM_JAVA);

    assertEquals(2, register(OrderFile.fromNodeJs()).id());
  }

  @Test
  void warningsNameOnlyTheVersionsThatMayHaveBeenFolded() {
    storeWithId7(WITH_MAP);
    topic.register("b", schema(WITH_MAP.replace("shop", "other")));

    var warnings = new Review(topic.loaded, Languages::parse).step(topic.loaded).orElseThrow();
    assertEquals(1, warnings.size());
    assertTrue(warnings.get(0).line().contains("(id 7) has a nested message behind a map"));
  }

  @Test
  void descriptorFromBufGetsJavasForm() {
    storeWithId7(WITH_MAP + "// Another registry has stored this.");

    assertEquals(8, register(OrderFile.fromBuf()).id());
    assertEquals(8, lookup(FROM_JAVA));
  }

  /** protoc and the parsers for Go refuse written-out entries. */
  @Test
  void entriesThatChangeNoIndexAreFolded() {
    String text =
        "syntax = 'proto3'; message A { repeated MEntry m = 1; message MEntry { option map_entry = true; bool key = 1; bool value = 2; } }";

    assertTrue(register(text).schema().text().contains("map<bool, bool> m"));
  }

  @Test
  void registrationAddsTheWrittenOutFormOfAValueThatWasStoredFolded() {
    storeWithId7("a-value", WITH_MAP);
    assertEquals(7, topic.about("a-value", schema(FROM_JAVA), false).lookup(false).id());
    topic.setMode(Mode.READONLY, false);
    assertEquals(7, topic.register("a-value", schema(FROM_JAVA)).id());
    topic.setMode(Mode.READWRITE, false);

    Version added = topic.register("a-value", schema(FROM_JAVA));

    assertTrue(added.schema().text().contains("message TagsEntry"));
    assertEquals(added, topic.register("a-value", schema(OrderFile.fromPython())));
    assertEquals(7, topic.register("a-value", schema(OrderFile.fromNodeJs())).id());
  }

  @Test
  void keyThatWasStoredFoldedKeepsItsId() {
    storeWithId7("a-key", WITH_MAP);

    assertEquals(7, topic.register("a-key", schema(FROM_JAVA)).id());
  }

  @Test
  void importedFileThatWasStoredFoldedKeepsItsId() {
    storeWithId7("a-value", WITH_MAP);
    topic.register(
        "b",
        Schema.of(
            SchemaType.PROTOBUF,
            "import 'a.proto';",
            List.of(new Reference("a.proto", "a-value", 1))));

    assertEquals(7, topic.register("a-value", schema(FROM_JAVA)).id());
  }

  @Test
  void olderFileThatWasStoredFoldedDoesNotBecomeTheLatest() {
    storeWithId7("a-value", WITH_MAP);
    topic.register("a-value", schema(WITH_MAP.replace("reason", "cause")));

    assertEquals(7, topic.register("a-value", schema(FROM_JAVA)).id());
  }
}
