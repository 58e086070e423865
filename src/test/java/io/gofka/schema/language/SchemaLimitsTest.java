package io.gofka.schema.language;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.schema.RegistryException;
import io.gofka.schema.SchemaType;
import io.gofka.schema.language.SchemaSource.Named;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SchemaLimitsTest {
  @ParameterizedTest
  @EnumSource
  void eachLimitIsCheckedBeforeParsing(SchemaType type) {
    refused("It has 900002 bytes", type, "é".repeat(450_001), List.of());
    refused("It has 101 levels", type, "{".repeat(101), List.of());
    refused("The reference a has 101 levels", type, "", List.of(new Named("a", "[".repeat(101))));
    refused("201 references", type, "", Collections.nCopies(201, new Named("a", "")));
    refused(
        "with its references",
        type,
        "",
        Collections.nCopies(5, new Named("a", " ".repeat(900_000))));
  }

  @Test
  void bracesInStringsAndCommentsAreNoNesting() {
    String braces = "{".repeat(200);
    String text =
        "\"\\\"" + braces + "\" '" + braces + "' // it's " + braces + "\n/* " + braces + " */";

    assertDoesNotThrow(
        () -> SchemaLimits.check(new SchemaSource(SchemaType.PROTOBUF, text, List.of())));
    refused("200 levels", SchemaType.PROTOBUF, text + braces, List.of());
  }

  private static void refused(String limit, SchemaType type, String text, List<Named> referenced) {
    RegistryException refusal =
        assertThrows(
            RegistryException.class,
            () -> Languages.parse(new SchemaSource(type, text, referenced)));
    assertEquals(RegistryException.INVALID_SCHEMA, refusal.code());
    assertTrue(refusal.getMessage().contains(limit), refusal.getMessage());
  }
}
