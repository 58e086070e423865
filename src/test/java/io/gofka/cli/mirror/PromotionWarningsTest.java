package io.gofka.cli.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.Acl.Operation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PromotionWarningsTest {
  private static Acl onPrefix(String prefix, boolean allows, Operation operation) {
    return new Acl("User:shop", Acl.ALL, allows, operation, Acl.Type.TOPIC, prefix, true);
  }

  @Test
  void schemasThatArePromotedBeforeOtherTopicsAreNamed() {
    String warning =
        PromotionWarnings.ofSchemaIds(List.of("_schemas"), List.of("b", "a")).orElse("");

    assertTrue(warning.startsWith("_schemas is promoted before a, b. "), warning);
    assertEquals(
        Optional.empty(), PromotionWarnings.ofSchemaIds(List.of("_schemas", "a"), List.of()));
    assertEquals(
        Optional.empty(), PromotionWarnings.ofSchemaIds(List.of("a"), List.of("_schemas")));
  }

  @Test
  void topicsWithoutAWriterAreNamed() {
    List<Acl> acls =
        List.of(
            onPrefix("a", true, Operation.WRITE),
            onPrefix("b", true, Operation.ALL),
            onPrefix("c", true, Operation.READ),
            onPrefix("d", false, Operation.WRITE));

    String warning = PromotionWarnings.ofWriters(List.of("a1", "b1", "c1", "d1"), acls).orElse("");

    assertTrue(warning.startsWith("No ACL here allows writing to c1, d1. "), warning);
    assertEquals(Optional.empty(), PromotionWarnings.ofWriters(List.of("a1", "b1"), acls));
    assertEquals(Optional.empty(), PromotionWarnings.ofWriters(List.of("_schemas"), acls));
  }
}
