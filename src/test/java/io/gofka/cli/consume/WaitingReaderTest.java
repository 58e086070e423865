package io.gofka.cli.consume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.concurrent.Flow.Subscription;
import org.junit.jupiter.api.Test;

class WaitingReaderTest {
  private static final long LIMIT_MS = 10_000;

  /** A stream without end, which sends what is asked for at once. */
  private static final class Numbers implements Subscription {
    private final WaitingReader<Integer> reader;
    private int sent;
    private boolean cancelled;

    Numbers(WaitingReader<Integer> reader) {
      this.reader = reader;
    }

    @Override
    public void request(long items) {
      for (long i = 0; i < items; i++) {
        reader.onNext(sent++);
      }
    }

    @Override
    public void cancel() {
      cancelled = true;
    }
  }

  private static int maxAhead(int itemBytes) throws InterruptedException {
    WaitingReader<Integer> reader = new WaitingReader<>(item -> itemBytes);
    Numbers numbers = new Numbers(reader);
    reader.onSubscribe(numbers);
    int ahead = 0;
    for (int i = 0; i < 20_000; i++) {
      assertEquals(Optional.of(i), reader.next(LIMIT_MS));
      ahead = i < 1_000 ? 0 : Math.max(ahead, numbers.sent - i);
    }
    reader.close();
    assertTrue(numbers.cancelled);
    return ahead;
  }

  @Test
  void largeItemsAreFetchedOneByOneAndSmallOnesInBulk() throws InterruptedException {
    assertTrue(maxAhead(10 << 20) <= 2);
    int medium = maxAhead(100_000);
    assertTrue(medium > 20 && medium < 60, "" + medium);
    assertTrue(maxAhead(10) > 1_000);
  }

  @Test
  void failureComesAfterTheLastItem() throws InterruptedException {
    WaitingReader<Integer> reader = new WaitingReader<>(item -> 1);
    reader.onNext(7);
    reader.onError(new IllegalStateException("broken"));
    assertFalse(reader.isAtEnd());
    reader.onSubscribe(new Numbers(new WaitingReader<>(item -> 1)));
    assertEquals(Optional.of(7), reader.next(LIMIT_MS));
    assertThrows(IllegalStateException.class, () -> reader.next(LIMIT_MS));
  }

  @Test
  void readerThatIsAbandonedStopsBeforeWhatIsLeft() throws InterruptedException {
    WaitingReader<Integer> reader = new WaitingReader<>(item -> 1);
    reader.onNext(7);
    reader.abandon();
    assertEquals(Optional.empty(), reader.next(LIMIT_MS));
    assertTrue(reader.isAtEnd());
  }
}
