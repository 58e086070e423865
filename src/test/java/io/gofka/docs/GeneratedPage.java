package io.gofka.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A page of the reference that a test makes from the code. */
public final class GeneratedPage {
  private GeneratedPage() {}

  /** Asserts that the page has this text, or with {@code -Dgofka.rewrite=true} writes it. */
  public static void assertCurrent(Path page, CharSequence text) throws IOException {
    if (Boolean.getBoolean("gofka.rewrite")) {
      Files.writeString(page, text);
    }
    assertEquals(
        text.toString(),
        Files.readString(page),
        page + " is outdated; run this test with -Dgofka.rewrite=true");
  }
}
