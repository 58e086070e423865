package io.gofka.coordinator.schema;

import static io.gofka.coordinator.schema.MemoryTopic.refused;
import static io.gofka.schema.RegistryException.INVALID_SCHEMA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.schema.Reference;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.Version;
import io.gofka.schema.language.Languages;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A JSON Schema whose references give one name to two schemas. */
class ReferenceClashesTest {
  private final MemoryTopic topic = new MemoryTopic(Integer.MAX_VALUE);

  @BeforeEach
  void registerParts() {
    topic.parser = Languages::parse;
    for (String type : List.of("string", "integer")) {
      register(type, "{'type':'" + type + "'}");
      register(type + "-part", "{'$ref':'types.json'}", new Reference("types.json", type, 1));
    }
  }

  private Version register(String subject, String text, Reference... references) {
    return topic.register(
        subject, Schema.of(SchemaType.JSON, text.replace('\'', '"'), List.of(references)));
  }

  private Version registerBoth(String first, String second) {
    return register(
        "both",
        "{}",
        new Reference(first, "string-part", 1),
        new Reference(second, "integer-part", 1));
  }

  @Test
  void nameOfTwoSchemasInOneFolderIsRefused() {
    assertTrue(
        refused(INVALID_SCHEMA, () -> registerBoth("a.json", "a.json")).contains("'a.json'"));
    assertTrue(
        refused(INVALID_SCHEMA, () -> registerBoth("a.json", "b.json")).contains("'types.json'"));
    assertTrue(
        refused(INVALID_SCHEMA, () -> registerBoth("x/a.json", "x/b.json"))
            .contains("'x/types.json'"));
    assertEquals(1, registerBoth("a/part.json", "b/part.json").version());
  }

  @Test
  void storedClashKeepsItsVersionAndIsAWarning() {
    topic.configure("both", "{'validateNewSchemas':false}");
    Version stored = registerBoth("a.json", "b.json");
    topic.configure("both", "{'validateNewSchemas':true}");

    assertEquals(stored, registerBoth("a.json", "b.json"));
    var warnings = new Review(topic.loaded, Languages::parse).step(topic.loaded).orElseThrow();
    assertEquals(1, warnings.size());
    assertTrue(warnings.get(0).line().contains("'types.json'"));
  }
}
