package io.gofka.mirror.verify;

import static io.gofka.mirror.verify.Verification.Side.HERE;
import static io.gofka.mirror.verify.Verification.Side.SOURCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.mirror.verify.KeyComparison.Last;
import io.gofka.protocol.record.LogRecord;
import io.netty.buffer.Unpooled;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeyComparisonTest {
  private final KeyComparison keys = new KeyComparison(100);

  private static LogRecord record(long offset, String key, String value) {
    return new LogRecord(
        offset,
        0,
        Optional.ofNullable(key).map(text -> Unpooled.copiedBuffer(text, UTF_8)),
        Optional.ofNullable(value).map(text -> Unpooled.copiedBuffer(text, UTF_8)));
  }

  private Optional<Long> difference() {
    return keys.firstDifference().map(Last::offset);
  }

  @Test
  void whatCompactionRemovesIsNoDifference() {
    keys.onRecord(HERE, record(0, "a", "1"));
    keys.onRecord(HERE, record(1, "a", "2"));
    keys.onRecord(HERE, record(2, "deleted", "1"));
    keys.onRecord(HERE, record(3, "deleted", null));
    keys.onRecord(HERE, record(4, null, "no key"));
    keys.onRecord(SOURCE, record(1, "a", "2"));
    assertEquals(Optional.empty(), difference());
    assertEquals(1, keys.equalKeys());
  }

  @Test
  void emptyValueIsNoTombstone() {
    keys.onRecord(SOURCE, record(0, "a", null));
    keys.onRecord(HERE, record(0, "a", ""));
    assertEquals(Optional.of(SOURCE), keys.firstDifference().orElseThrow().missing());
  }

  @Test
  void newerRecordExplainsOnlyWhatItsOwnSideLacks() {
    keys.onRecord(HERE, record(3, "a", "1"));
    keys.onNewerRecord(HERE, record(9, "a", "2"));
    assertEquals(Optional.of(3L), difference());
    keys.onNewerRecord(SOURCE, record(9, "a", "2"));
    assertEquals(Optional.empty(), difference());
    assertEquals(1, keys.notCompared());
  }

  @Test
  void twoValuesAtOneOffsetDifferWhateverFollows() {
    keys.onRecord(SOURCE, record(3, "a", "1"));
    keys.onRecord(SOURCE, record(4, "b", "1"));
    keys.onRecord(HERE, record(3, "a", "x"));
    keys.onNewerRecord(SOURCE, record(9, "a", "2"));
    keys.onNewerRecord(HERE, record(9, "a", "2"));
    assertEquals(Optional.of(3L), difference());
  }

  @Test
  void passesCoverEachKeyOnceWithinTheLimit() {
    long equal = 0;
    long different = 0;
    for (var pass = Optional.of(keys); pass.isPresent(); pass = pass.get().nextPass()) {
      for (int i = 0; i < 1_000; i++) {
        pass.get().onRecord(SOURCE, record(i, "k" + i, "v"));
      }
      for (int i = 0; i < 1_000; i++) {
        pass.get().onRecord(HERE, record(i, "k" + i, i == 617 ? "x" : "v"));
      }
      assertTrue(pass.get().equalKeys() <= 100);
      equal += pass.get().equalKeys();
      different += pass.get().firstDifference().map(Last::offset).orElse(0L);
    }
    assertEquals(999, equal);
    assertEquals(617, different);
  }
}
