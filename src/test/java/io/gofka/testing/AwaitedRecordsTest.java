package io.gofka.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.smallrye.mutiny.operators.multi.processors.UnicastProcessor;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AwaitedRecordsTest {
  private static StoredRecord letter(long offset) {
    return new StoredRecord(
        "letters", 0, offset, Instant.EPOCH, new byte[] {'a'}, new byte[] {'1'}, Map.of());
  }

  @Test
  void arrivedRecordsAreNamedUntilThereAreEnough() {
    UnicastProcessor<StoredRecord> records = UnicastProcessor.create();
    var awaited = new AwaitedRecords("letters", 2);
    var enough = awaited.read(records);

    records.onNext(letter(0));
    assertFalse(enough.isDone());
    assertEquals("letters has 1 of 2 records: [letters-0@0 a: 1]", awaited.missing());

    records.onNext(letter(1));
    assertTrue(enough.isDone());
  }
}
