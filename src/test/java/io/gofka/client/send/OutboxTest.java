package io.gofka.client.send;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OutboxTest {
  private final List<QueuedRecord> taken = new ArrayList<>();
  private int wakes;
  private final Outbox outbox = new Outbox(200_000, true, () -> wakes++);

  private static TestRecord record(int bytes) {
    return new TestRecord(0, "t", 0, bytes);
  }

  @Test
  void loopIsWokenUpForTheFirstRecordAndThenOnlyForManyBytes() {
    outbox.add(record(10));
    outbox.add(record(10));
    assertEquals(1, wakes);
    assertTrue(outbox.drainTo(taken::add), "it has to look again");

    outbox.add(record(10));
    assertEquals(1, wakes);
    outbox.add(record(70_000));
    assertEquals(2, wakes);

    assertTrue(outbox.drainTo(taken::add));
    assertFalse(outbox.drainTo(taken::add), "nothing has come: the next record wakes it up");
    outbox.add(record(10));
    assertEquals(3, wakes);
    assertEquals(4, taken.size());
  }

  @Test
  void thereIsALimitForWhatIsNotAnswered() {
    assertTrue(outbox.add(record(250_000)));
    assertFalse(outbox.add(record(10)));
    outbox.drainTo(taken::add);
    outbox.release(taken.get(0).heldBytes());
    assertTrue(outbox.add(record(10)));
    assertEquals(record(10).heldBytes(), outbox.heldBytes());
  }

  @Test
  void noRecordOfManyThreadsIsForgotten() throws Exception {
    int threads = 3;
    int perThread = 50_000;
    BlockingQueue<Integer> wakeUps = new ArrayBlockingQueue<>(10);
    Outbox shared = new Outbox(Long.MAX_VALUE, false, () -> wakeUps.add(1));
    for (int i = 0; i < threads; i++) {
      new Thread(
              () -> {
                for (int j = 0; j < perThread; j++) {
                  shared.add(record(1));
                }
              })
          .start();
    }
    while (taken.size() < threads * perThread) {
      assertEquals(
          1,
          wakeUps.poll(LIMIT.toSeconds(), TimeUnit.SECONDS),
          "it is woken up while records are there");
      shared.drainTo(taken::add);
    }
  }
}
