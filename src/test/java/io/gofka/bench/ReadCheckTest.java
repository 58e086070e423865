package io.gofka.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class ReadCheckTest {
  private static final byte[] VALUE = new byte[100];

  private final ReadCheck check = new ReadCheck("records", 2);

  @Test
  void duplicateInPlaceOfALostRecordFails() {
    check.onRecord(0, 0, VALUE);
    check.onRecord(1, 0, VALUE);

    var failure = assertThrows(AssertionError.class, () -> check.onRecord(1, 0, VALUE));
    assertEquals("records-1 gave offset 0, and not 1", failure.getMessage());
  }

  @Test
  void skippedOffsetFails() {
    var failure = assertThrows(AssertionError.class, () -> check.onRecord(0, 1, VALUE));
    assertEquals("records-0 gave offset 1, and not 0", failure.getMessage());
  }
}
